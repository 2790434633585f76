package io.swell.node.remoting;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * Writes the smallest X.509 certificate of a key pair (RFC 5280, section 4.1). Java's TLS needs one, but the JDK has no API that makes it,
 * and a library for it would add megabytes to each program.
 */
final class SelfSigned {

    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";

    private SelfSigned() {}

    /** In DER, for keys on an elliptic curve. It never expires, since the keys end with their process. */
    static byte[] certificate(KeyPair keys) throws GeneralSecurityException {
        byte[] algorithm = HexFormat.of().parseHex(ECDSA_WITH_SHA256);
        byte[] name = new X500Principal("CN=swell").getEncoded();
        byte[] validity = der(
                SEQUENCE,
                der(UTC_TIME, "700101000000Z".getBytes(StandardCharsets.US_ASCII)),
                der(GENERALIZED_TIME, "99991231235959Z".getBytes(StandardCharsets.US_ASCII)));
        byte[] serial = der(INTEGER, BigInteger.ONE.toByteArray());
        byte[] content = der(
                SEQUENCE,
                serial,
                algorithm,
                name,
                validity,
                name,
                keys.getPublic().getEncoded());
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(keys.getPrivate());
        signer.update(content);
        return der(SEQUENCE, content, algorithm, der(BIT_STRING, new byte[1], signer.sign()));
    }

    /** A value of less than 64 KiB. */
    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int length = content.size();
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (length > 0xff) {
            value.write(0x82);
            value.write(length >> 8);
        } else if (length > 0x7f) {
            value.write(0x81);
        }
        value.write(length);
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }
}

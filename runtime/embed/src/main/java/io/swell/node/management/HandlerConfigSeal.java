package io.swell.node.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.http.javadsl.model.StatusCodes;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.config.HandlerSecrets;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.text.Json;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the {@code handler-config} of a configuration that the endpoint returns. A client can then send that configuration again to
 * take a change back, as {@code swell apply} does, but cannot read its passwords. The key lasts as long as this endpoint.
 */
final class HandlerConfigSeal {

    /** The only key of an encrypted {@code handler-config}. */
    private static final String SEALED = "sealed-by-swell";

    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec key = new SecretKeySpec(randomBytes(KEY_BYTES), "AES");

    /** @param configuration as {@link io.swell.shared.config.DeploymentText} writes it; empty for none */
    String seal(DeploymentId deployment, String configuration) {
        JsonNode all = parsed(configuration);
        if (!all.has(HandlerSecrets.KEY)) {
            return configuration;
        }
        byte[] nonce = randomBytes(NONCE_BYTES);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce, deployment)
                    .doFinal(all.get(HandlerSecrets.KEY).toString().getBytes(UTF_8));
            ByteBuffer both = ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted);
            ((ObjectNode) all)
                    .putObject(HandlerSecrets.KEY)
                    .put(SEALED, Base64.getEncoder().encodeToString(both.array()));
            return all.toString();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES with GCM", e);
        }
    }

    /**
     * The configuration with its {@code handler-config} in plain text.
     *
     * @param configuration as {@link io.swell.shared.config.DeploymentText} writes it
     * @throws Refusal if it was not sealed here, or for another deployment
     */
    String open(DeploymentId deployment, String configuration) {
        JsonNode all = parsed(configuration);
        JsonNode sealed = all.path(HandlerSecrets.KEY).path(SEALED);
        if (sealed.isMissingNode()) {
            return configuration;
        }
        try {
            byte[] both = Base64.getDecoder().decode(sealed.asText());
            byte[] plain =
                    cipher(Cipher.DECRYPT_MODE, both, deployment).doFinal(both, NONCE_BYTES, both.length - NONCE_BYTES);
            return ((ObjectNode) all)
                    .set(HandlerSecrets.KEY, parsed(new String(plain, UTF_8)))
                    .toString();
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw new Refusal(
                    StatusCodes.BAD_REQUEST,
                    "this handler-config was not sealed by this node since its start, or not for " + deployment
                            + "; send its values");
        }
    }

    /** @param nonce at the start of this array */
    private Cipher cipher(int mode, byte[] nonce, DeploymentId deployment) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(deployment.name().getBytes(UTF_8));
        return cipher;
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private static JsonNode parsed(String json) {
        try {
            return Json.MAPPER.readTree(json);
        } catch (JsonProcessingException _) {
            throw new IllegalStateException("Swell writes configurations as JSON"); // the cause would quote the text
        }
    }
}

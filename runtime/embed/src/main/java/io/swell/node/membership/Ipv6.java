package io.swell.node.membership;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Spells addresses of IPv6. Akka compares addresses as text, and Java spells them differently from Kubernetes. Other hosts stay as they are. */
public final class Ipv6 {

    private static final int GROUPS = 8;

    private Ipv6() {}

    /** As in a URL, and in an address of Akka. */
    public static String bracketed(String host) {
        return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    /** As platforms list it (RFC 5952): without brackets, zone and leading zeros, and with {@code ::} for the longest run of zeros. */
    public static String canonical(String host) {
        if (!host.contains(":")) {
            return host;
        }
        try {
            // The brackets keep Java from looking up a name.
            return shortened(InetAddress.getByName(bracketed(host.replaceFirst("%[^\\]]*", "")))
                    .getHostAddress());
        } catch (UnknownHostException _) {
            return host;
        }
    }

    private static String shortened(String full) {
        for (int zeros = GROUPS; zeros >= 2; zeros--) {
            String shorter = full.replaceFirst("(^|:)0" + ":0".repeat(zeros - 1) + "(:|$)", "::");
            if (!shorter.equals(full)) {
                return shorter;
            }
        }
        return full;
    }
}

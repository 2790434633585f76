package io.swell.shared.protocol.routes;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.swell.shared.id.ReplicaId;
import java.util.function.Function;

/**
 * The address of a replica's actor in few bytes: replicas of one host share all but the actor's name, which contains
 * the replica's id.
 *
 * @param parent common part of the address
 * @param name of the actor; if it starts with the replica's id, a {@code /} replaces that
 * @param uid of the actor, 0 for none
 */
public record ReplicaPlace(Parent parent, String name, int uid) {

    private static final String SAME = "/";

    /**
     * The common parent of a host's replicas.
     *
     * @param number replaces the path in an update; never used for another path
     * @param path address and path, without a slash at its end
     */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record Parent(int number, String path) {}

    /** A replica, its address, and whether its code still warms up. */
    public record Located(ReplicaId replica, ReplicaPlace place, boolean warming) {}

    /**
     * Converts a ref to an address.
     *
     * @param ref in the form in which refs are serialized: {@code akka://system@host:port/path/name#uid}
     * @param parents returns the parent with this path
     */
    public static ReplicaPlace of(ReplicaId replica, String ref, Function<String, Parent> parents) {
        int slash = ref.lastIndexOf('/');
        int hash = ref.indexOf('#', slash);
        String name = hash < 0 ? ref.substring(slash + 1) : ref.substring(slash + 1, hash);
        String start = startOf(replica);
        return new ReplicaPlace(
                parents.apply(ref.substring(0, slash)),
                name.startsWith(start) ? SAME + name.substring(start.length()) : name,
                hash < 0 ? 0 : Integer.parseInt(ref.substring(hash + 1)));
    }

    /** The ref of the replica's actor, in the form in which refs are serialized. */
    public String refOf(ReplicaId replica) {
        return ref(replica, parent.path(), name, uid);
    }

    /** The inverse of {@link #of}. */
    static String ref(ReplicaId replica, String path, String name, int uid) {
        String whole = name.startsWith(SAME) ? startOf(replica) + name.substring(1) : name;
        return path + "/" + whole + (uid == 0 ? "" : "#" + uid);
    }

    /** The start of an actor's name, as replica hosts choose it; other names are sent in full. */
    private static String startOf(ReplicaId replica) {
        return replica.deployment() + ":" + replica.suffix() + ":";
    }
}

package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.swell.shared.id.DeploymentId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;

/**
 * The deployments for which a process has registered a handler in code. It holds a hash of each name, so 10,000 take 40 kB. Of so many, a
 * name that is missing seems present once in 400,000 times; its start then fails there, and is repeated elsewhere.
 */
public final class RegisteredHandlers {

    /** Of a host that does not say what it has, and so may have any. */
    public static final RegisteredHandlers ANY = new RegisteredHandlers(new int[0], true);

    /** Half of Artery's frame. */
    static final int MOST = 32_768;

    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    /** In ascending order. */
    private final int[] hashes;

    private final boolean isAny;
    private final int hashCode;

    private RegisteredHandlers(int[] hashes, boolean isAny) {
        this.hashes = hashes;
        this.isAny = isAny;
        this.hashCode = Arrays.hashCode(hashes);
    }

    /** {@link #ANY} if they are too many for one message. */
    public static RegisteredHandlers of(Collection<DeploymentId> deployments) {
        int[] hashes =
                deployments.stream().mapToInt(RegisteredHandlers::hash).sorted().toArray();
        return hashes.length > MOST ? ANY : new RegisteredHandlers(hashes, false);
    }

    public boolean has(DeploymentId deployment) {
        return isAny || Arrays.binarySearch(hashes, hash(deployment)) >= 0;
    }

    public boolean isAny() {
        return isAny;
    }

    /** FNV-1a, since {@link String#hashCode} is equal for many short names, such as "an" and "c0". */
    private static int hash(DeploymentId deployment) {
        String name = deployment.name();
        int hash = FNV_OFFSET;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FNV_PRIME;
        }
        return hash;
    }

    int bytes() {
        return isAny ? 1 : hashes.length * Integer.BYTES;
    }

    /** The hashes; a single byte for {@link #ANY}. */
    @JsonValue
    byte[] packed() {
        ByteBuffer packed = ByteBuffer.allocate(bytes());
        packed.asIntBuffer().put(hashes);
        return packed.array();
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static RegisteredHandlers unpack(byte[] packed) {
        if (packed.length % Integer.BYTES != 0) {
            return ANY;
        }
        int[] hashes = new int[packed.length / Integer.BYTES];
        ByteBuffer.wrap(packed).asIntBuffer().get(hashes);
        return new RegisteredHandlers(hashes, false);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RegisteredHandlers that
                && hashCode == that.hashCode
                && isAny == that.isAny
                && Arrays.equals(hashes, that.hashes);
    }

    @Override
    public int hashCode() {
        return hashCode;
    }

    @Override
    public String toString() {
        return isAny ? "any handler" : hashes.length + " handlers";
    }
}

package io.swell.service.running;

import io.swell.shared.codec.ValueChanges;
import io.swell.shared.codec.ValueSnapshot;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.ServiceCall;
import java.io.NotSerializableException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The arguments that a method gets as copies, as they were before it ran. What it changes in them goes back to the caller's objects. */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class ArgumentCopies {

    private static final ArgumentCopies NONE = new ArgumentCopies(List.of(), new ValueSnapshot[0]);

    private final List<DeclaredType> parameters;
    private final @Nullable ValueSnapshot[] snapshots;

    private ArgumentCopies(List<DeclaredType> parameters, @Nullable ValueSnapshot[] snapshots) {
        this.parameters = parameters;
        this.snapshots = snapshots;
    }

    static ArgumentCopies of(ServiceCall call, @Nullable Object[] arguments, List<DeclaredType> parameters) {
        ArgumentCopies copies = NONE;
        for (int i = 0; i < arguments.length; i++) {
            ValueSnapshot snapshot = arguments[i] == call.arguments().get(i).local()
                    ? null
                    : parameters.get(i).snapshot(arguments[i]);
            if (snapshot != null) {
                copies = copies == NONE ? new ArgumentCopies(parameters, new ValueSnapshot[arguments.length]) : copies;
                copies.snapshots[i] = snapshot;
            }
        }
        return copies;
    }

    /** As in {@link ServiceCall.Returned}. */
    List<TypedValue> changes(DeclaredType ofChanges) throws NotSerializableException {
        List<TypedValue> all = new ArrayList<>(snapshots.length);
        boolean hasChanges = false;
        for (int i = 0; i < snapshots.length; i++) {
            ValueSnapshot snapshot = snapshots[i];
            ValueChanges changes = snapshot == null ? null : parameters.get(i).changesSince(snapshot);
            all.add(ofChanges.of(changes));
            hasChanges |= changes != null;
        }
        return hasChanges ? all : List.of();
    }
}

package io.swell.simulator;

import java.util.List;

/** One autoscaler in a simulated comparison: a policy of Swell, or a baseline. It can play any trace under any conditions. */
public interface Contender {

    /** Its name, as given by the user. */
    String name();

    /** Plays a trace with a witness. */
    Outcome play(Trace trace, Conditions conditions, Witness witness);

    default Outcome play(Trace trace, Conditions conditions) {
        return play(trace, conditions, Witness.NOBODY);
    }

    /** The same with other values of its set-point, which trades cost for waiting; empty if it has none. */
    default List<SetPoint> setPoints() {
        return List.of();
    }
}

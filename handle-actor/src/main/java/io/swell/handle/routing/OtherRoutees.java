package io.swell.handle.routing;

import io.swell.handle.queue.RoutedMessage;

/** The routees of a group router that run outside of Swell, during a change-over. */
public interface OtherRoutees {

    OtherRoutees NONE = new OtherRoutees() {
        @Override
        public double share() {
            return 0;
        }

        @Override
        public void tell(RoutedMessage message) {
            throw new IllegalStateException("there is no other routee");
        }
    };

    /** Of the messages that a group router would send: 0 if there are none, and 1 if it knows no replica. */
    double share();

    /** Only if {@link #share} has just been positive. */
    void tell(RoutedMessage message);
}

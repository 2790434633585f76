package io.swell.outages;

import java.util.Optional;

/**
 * One step of a message. It is a line of its process's output, and so survives a kill.
 *
 * @param node which has printed it
 * @param replies that the step concerns; 0 for a step of the message itself
 */
record Event(
        Kind kind,
        int story,
        boolean isControl,
        int sender,
        int number,
        int node,
        int actor,
        int replies,
        long millis) {

    enum Kind {
        SENT,
        RAN,
        DEAD,
        /** The actor has sent its replies. */
        REPLIED,
        /** Some of them have reached the sender. */
        HEARD,
        /** Some of them are dead letters. */
        DEAD_REPLY
    }

    record Message(int sender, int number) {}

    private static final String PREFIX = "event ";

    Message message() {
        return new Message(sender, number);
    }

    String line() {
        return PREFIX + kind + " " + story + " " + isControl + " " + sender + " " + number + " " + node + " " + actor
                + " " + replies + " " + millis;
    }

    /** Empty for a line of the log, and for one that a kill has cut short. */
    static Optional<Event> of(String line) {
        String[] words = line.startsWith(PREFIX) ? line.split(" ", -1) : new String[0];
        if (words.length != 10) {
            return Optional.empty();
        }
        return Optional.of(new Event(
                Kind.valueOf(words[1]),
                Integer.parseInt(words[2]),
                Boolean.parseBoolean(words[3]),
                Integer.parseInt(words[4]),
                Integer.parseInt(words[5]),
                Integer.parseInt(words[6]),
                Integer.parseInt(words[7]),
                Integer.parseInt(words[8]),
                Long.parseLong(words[9])));
    }
}

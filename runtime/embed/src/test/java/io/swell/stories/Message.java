package io.swell.stories;

import akka.actor.typed.ActorRef;
import java.util.List;

/** What the actors of a story receive. A reply is the job's number, or an error with that number as its text. */
interface Message {

    sealed interface Job extends Message {
        int number();
    }

    record Ask(int number, ActorRef<Integer> replyTo) implements Job {}

    /** Is answered to its classic sender. */
    record Question(int number) implements Job {}

    /** Has no reply. */
    record Note(int number) implements Job {}

    /** The result of a future. */
    record Finished(Job job) implements Message {}

    /** The result of a future that took its jobs from a {@link Backlog}. */
    record Written(List<Job> jobs) implements Message {}

    /** The timer that the first job of a batch has set. */
    record BatchIsDue(Job first) implements Message {}

    /** The timer that a job has set for its row. */
    record RowIsDue(int number) implements Message {}
}

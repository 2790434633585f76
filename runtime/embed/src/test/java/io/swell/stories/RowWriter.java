package io.swell.stories;

import io.swell.stories.Message.RowIsDue;
import io.swell.stories.Story.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** How one actor, typed or classic, writes its {@link Rows}. Swell sees none of this as work. */
final class RowWriter {

    private final Side side;
    private final Rows rows;
    private final Consumer<RowIsDue> startTimer;
    private final IntConsumer startChild;
    private final List<Integer> buffer = new ArrayList<>();

    /**
     * @param startTimer sends its message to the actor after {@link Story#ROW_DELAY}
     * @param startChild for the row of this number
     */
    RowWriter(Side side, Consumer<RowIsDue> startTimer, IntConsumer startChild) {
        this.side = side;
        this.rows = side.story.kind().rows();
        this.startTimer = startTimer;
        this.startChild = startChild;
    }

    void onJob(int number) {
        if (rows != Rows.NONE) {
            side.ledger.owesRow(number);
        }
        switch (rows) {
            case NONE -> {}
            case BUFFER -> addToBuffer(number);
            case TIMER -> startTimer.accept(new RowIsDue(number));
            case SINK -> side.write(number);
            case CHILD -> startChild.accept(number);
        }
    }

    void onTimer(RowIsDue due) {
        if (rows == Rows.TIMER) {
            side.write(due.number());
        } else if (buffer.contains(due.number())) {
            flush();
        }
    }

    void onStop() {
        if (rows == Rows.SINK) {
            side.closeSink();
        }
    }

    private void addToBuffer(int number) {
        buffer.add(number);
        if (buffer.size() == 1) {
            startTimer.accept(new RowIsDue(number));
        } else if (buffer.size() == Story.BUFFERED_ROWS) {
            flush();
        }
    }

    private void flush() {
        buffer.forEach(side::write);
        buffer.clear();
    }
}

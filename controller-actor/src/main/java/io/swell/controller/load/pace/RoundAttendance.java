package io.swell.controller.load.pace;

/**
 * Which processes of a round have reported. Once all have, decisions need not wait any longer. One round is open at a
 * time, that of the latest report.
 */
public final class RoundAttendance {

    private static final int NONE = -1;

    private int[] expected = {0};
    private int open = NONE;
    private int attended;

    /**
     * Sets the processes that report.
     *
     * @param processes numbers that determine their rounds
     * @param rounds number of rounds in an interval
     */
    public void expect(int[] processes, int rounds) {
        expected = new int[rounds];
        for (int process : processes) {
            expected[ReportRounds.of(process, rounds)]++;
        }
        over();
    }

    /** Notes a report that arrived in its round, and returns whether it is the last one of the round. */
    public boolean attend(int process) {
        int round = ReportRounds.of(process, expected.length);
        if (round != open) {
            open = round;
            attended = 0;
        }
        attended++;
        if (attended < expected[round]) {
            return false;
        }
        over();
        return true;
    }

    /** Stops waiting for missing reports. */
    public void over() {
        open = NONE;
        attended = 0;
    }
}

package io.swell.shared.load;

/**
 * The requests of one route at one node since its previous reading, without the late ones. Times are without known waits.
 *
 * @param usualSeconds by this node; 0, like {@code longestUsualSeconds}, until it has learned that
 */
public record RouteUse(
        String route, long requests, double shortestSeconds, double usualSeconds, double longestUsualSeconds) {

    /** A request is overdue after so many times the longest usual time. */
    private static final double OVERDUE = 1.5;

    public static boolean isOverdue(double time, double longestUsual) {
        return longestUsual > 0 && time > OVERDUE * longestUsual;
    }

    /** Whether even the quickest would be unexplained with these usual times. False if they are 0. */
    public boolean wereAllSlowerThan(double usual, double longestUsual, double goalSeconds) {
        return isOverdue(shortestSeconds, longestUsual) && shortestSeconds - usual > goalSeconds;
    }
}

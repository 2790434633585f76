package io.swell.shared.protocol;

/**
 * A number that identifies one controller and rises with each fail-over. Each new one takes a higher term than all before; receivers
 * refuse lower ones, because a frozen controller may wake and send orders before it learns that it was replaced.
 *
 * @param number grows with every controller, written to a majority of the cluster before it is used
 * @param holder uid of the controller's process; differs if two controllers took the same number on two sides of a
 *     split
 */
public record Term(long number, long holder) implements Comparable<Term> {

    /** Lower than any controller's. */
    public static final Term NONE = new Term(0, 0);

    @Override
    public int compareTo(Term other) {
        int byNumber = Long.compare(number, other.number);
        return byNumber != 0 ? byNumber : Long.compare(holder, other.holder);
    }

    public boolean isBefore(Term other) {
        return compareTo(other) < 0;
    }

    /**
     * Whether a controller of this term may replace what one of the other term saved. Of two terms with the same number
     * neither may: one of both controllers is about to take a higher term.
     */
    public boolean mayReplace(Term other) {
        return number > other.number || equals(other);
    }
}

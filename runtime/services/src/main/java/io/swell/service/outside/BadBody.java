package io.swell.service.outside;

/** A body that cannot become a call, with the HTTP status for it. */
public final class BadBody extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;

    BadBody(int status, String why) {
        super(why, null, false, false);
        this.status = status;
    }

    public int status() {
        return status;
    }

    public String why() {
        return String.valueOf(getMessage());
    }
}

package io.swell.controller.fleet.routes;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One deployment that was published or that a process asked for, with its number. */
final class RoutedDeployment {

    private final int number;
    private PublishedRoutes published;
    private @Nullable List<Piece> complete;
    private int interested;

    RoutedDeployment(int number, PublishedRoutes published) {
        this.number = number;
        this.published = published;
    }

    int number() {
        return number;
    }

    PublishedRoutes published() {
        return published;
    }

    void publish(PublishedRoutes routes) {
        published = routes;
        complete = null;
    }

    boolean isEncoded() {
        return complete != null;
    }

    void forgetEncoding() {
        complete = null;
    }

    /** The complete list, encoded on first use, since most processes need the same. */
    List<Piece> complete() {
        List<Piece> known = complete;
        if (known == null) {
            known = Piece.complete(published);
            complete = known;
        }
        return known;
    }

    void interestBegan() {
        interested++;
    }

    void interestEnded() {
        interested--;
    }

    /** Whether no process asks for it. */
    boolean isUnwanted() {
        return interested == 0;
    }
}

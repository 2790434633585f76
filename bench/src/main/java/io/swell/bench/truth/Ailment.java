package io.swell.bench.truth;

import java.util.List;
import java.util.Set;

/** A load for which Swell must give the right advice, or none. */
enum Ailment {
    SMALL_POOL("connections", "query", 200, 28),
    FEW_THREADS("threads", "export", 800, 26),
    SMALL_HEAP("heap", "render", 0, 20),
    /** One of two nodes gets all requests. */
    UNEVEN("balancer", "query", 200, 24),
    HOT_ROW("database", "sell", 50, 24),
    /** Half of the connections are never returned. */
    LEAK("connections", "query", 200, 12),
    SOUND("", "query", 200, 10);

    /** That the advice must name. */
    final String cause;

    private final String page;
    private final int millis;
    private final int perSecond;

    Ailment(String cause, String page, int millis, int perSecond) {
        this.cause = cause;
        this.page = page;
        this.millis = millis;
        this.perSecond = perSecond;
    }

    boolean appliesTo(WayIn way) {
        return way == WayIn.MVC
                || (this == SMALL_POOL
                        && Set.of(WayIn.WEBFLUX, WayIn.SERVICE, WayIn.LISTENER).contains(way));
    }

    /** Whether a setting cures it. */
    boolean isCurable() {
        return compareTo(UNEVEN) <= 0;
    }

    /** Causes the ailment, after a calm time. */
    void prepare(ShopPods shop) {
        shop.sendOne(this == HOT_ROW ? "stock" : page, millis);
        shop.send(calm()).join();
        if (this == SMALL_HEAP) {
            shop.sendOne("cache", 0);
        } else if (this == LEAK) {
            shop.sendOne("leak", 0);
            shop.sendOne("leak", 0);
        }
    }

    List<Trouble.Requests> calm() {
        return List.of(Trouble.Requests.steady(page, millis, 4));
    }

    /** Swell gives a balancer 30 s to even out. */
    List<Trouble.Requests> peak() {
        return List.of(new Trouble.Requests(page, millis, millis, perSecond, 0, this == UNEVEN ? 55 : 35));
    }
}

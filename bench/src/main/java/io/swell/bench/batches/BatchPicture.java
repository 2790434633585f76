package io.swell.bench.batches;

import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws a run's unfinished jobs and added nodes over time, as SVG. */
final class BatchPicture {

    private static final int LEFT = 70;
    private static final int WIDTH = 670;
    private static final int HEIGHT = 90;
    private static final int JOBS_BASE = 130;
    private static final int NODES_BASE = 265;
    private static final int TICK_SECONDS = 15;

    private final Verdict verdict;
    private final double zero;
    private final int ticks;
    private final StringBuilder svg = new StringBuilder();

    private BatchPicture(Verdict verdict) {
        this.verdict = verdict;
        this.zero = verdict.batch().rounds().getFirst();
        double end = verdict.run().nodes().stream()
                .mapToDouble(BatchResult.Node::ended)
                .reduce(zero + verdict.seconds(), Math::max);
        this.ticks = (int) (end / TICK_SECONDS) + 2;
    }

    static String of(Verdict verdict) {
        return new BatchPicture(verdict).draw();
    }

    private String draw() {
        int jobs = (int)
                verdict.batch().jobs().stream().filter(job -> !job.isSteady()).count();
        int nodes = verdict.platform().mostNodes();
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='760' height='305' viewBox='0 0 760 305' font-family='sans-serif'"
                        + " font-size='13' fill='#333'>");
        add("<title>The median run of bench/run batches</title>");
        add("<rect width='760' height='305' rx='6' fill='#fff'/>");
        chart("Unfinished jobs", JOBS_BASE, jobs, this::open, "fill='#fbe3c8' stroke='#b85c00'");
        chart("Nodes that Swell has added", NODES_BASE, nodes, this::nodes, "fill='#d5e5f7' stroke='#1f62ad'");
        add(
                "<path d='M%d %dh%d' stroke='#666' stroke-width='1.5' stroke-dasharray='6 4'/>",
                LEFT, NODES_BASE - HEIGHT, WIDTH);
        add("<text x='%d' y='%d' text-anchor='end'>a fleet for the peak</text>", LEFT + WIDTH, NODES_BASE - HEIGHT - 7);
        for (int second = 0; zero + second <= ticks * TICK_SECONDS; second += TICK_SECONDS) {
            double x = LEFT + (zero + second) * WIDTH / (ticks * TICK_SECONDS);
            add("<text x='%.0f' y='287' text-anchor='middle'>%d s</text>", x, second);
        }
        add("</svg>");
        return svg.toString();
    }

    private void chart(String title, int base, int most, DoubleUnaryOperator valueAt, String colours) {
        add("<text x='%d' y='%d' font-weight='bold'>%s</text>", LEFT, base - HEIGHT - 14, title);
        for (int half = 0; half <= 2; half++) {
            int y = base - half * HEIGHT / 2;
            add("<path d='M%d %dh%d' stroke='#e3e3e3'/>", LEFT, y, WIDTH);
            add("<text x='%d' y='%d' text-anchor='end'>%d</text>", LEFT - 8, y + 4, most * half / 2);
        }
        String points = IntStream.rangeClosed(0, WIDTH)
                .mapToObj(x -> (LEFT + x) + ","
                        + Math.round(base
                                - HEIGHT * valueAt.applyAsDouble((double) x * ticks * TICK_SECONDS / WIDTH) / most))
                .collect(Collectors.joining(" "));
        add("<polygon points='%d,%d %s %d,%2$d' %s stroke-width='1.5'/>", LEFT, base, points, LEFT + WIDTH, colours);
    }

    private double open(double time) {
        return (double) IntStream.range(0, verdict.run().ends().size())
                .filter(job -> verdict.batch().jobs().get(job).at() <= time
                        && verdict.run().ends().get(job) > time)
                .count();
    }

    private double nodes(double time) {
        return (double) verdict.run().nodes().stream()
                .filter(node -> node.ordered() <= time && time < node.ended())
                .count();
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}

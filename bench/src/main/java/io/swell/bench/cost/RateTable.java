package io.swell.bench.cost;

import io.swell.bench.jvm.BenchFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;
import java.util.zip.GZIPInputStream;
import org.apache.commons.math3.distribution.GammaDistribution;
import org.apache.commons.math3.random.JDKRandomGenerator;

/** The request rates of one service, in windows of equal length. */
record RateTable(List<Window> windows) {

    private static final String HEADER = "service,second,rate,cv";
    private static final int BIN_SECONDS = 10;

    /** @param cv the coefficient of variation of the gaps between requests; above 1, they come in bursts */
    record Window(double second, double rate, double cv) {}

    /** Reads a compressed CSV file, and returns its tables by service. */
    static Map<String, RateTable> read(Path file) {
        Map<String, RateTable> services = new TreeMap<>();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            BenchFailure.unless(
                    lines.size() > 2 && lines.getFirst().equals(HEADER),
                    file + " must have the header " + HEADER + ", and rows");
            for (String line : lines.subList(1, lines.size())) {
                String[] row = line.split(",", -1);
                BenchFailure.unless(row.length == 4, file + " must have four columns, was: " + line);
                services.computeIfAbsent(row[0], first -> new RateTable(new ArrayList<>()))
                        .windows()
                        .add(new Window(
                                Double.parseDouble(row[1]), Double.parseDouble(row[2]), Double.parseDouble(row[3])));
            }
        } catch (IOException | NumberFormatException e) {
            throw new BenchFailure("cannot read " + file + ": " + e, e);
        }
        return services;
    }

    RateTable firstDays(int days) {
        return new RateTable(
                windows.stream().filter(it -> it.second() < days * 86_400.0).toList());
    }

    double meanRate() {
        return windows.stream().mapToDouble(Window::rate).average().orElse(0);
    }

    double seconds() {
        return windows.size() * windowSeconds();
    }

    private double windowSeconds() {
        return windows.get(1).second() - windows.getFirst().second();
    }

    /**
     * Draws arrivals at a multiple of these rates. The counts of ten seconds scatter as those of the original did.
     *
     * @param inSteps whether a rate holds for its whole window; otherwise rates are interpolated
     */
    void draw(double factor, boolean inSteps, SplittableRandom random, DoubleConsumer arrival) {
        for (int bin = 0; bin < seconds(); bin += BIN_SECONDS) {
            double place = (bin + BIN_SECONDS / 2.0) / windowSeconds();
            Window window = windows.get(Math.min(windows.size() - 1, (int) place));
            double original = inSteps ? window.rate() : interpolated(Math.max(0, place - 0.5));
            double shape = Math.max(1e-3, BIN_SECONDS * original) / Math.max(1e-6, window.cv() * window.cv() - 1);
            double rate = factor * original * gamma(shape, random) / shape;
            for (double at = random.nextExponential() / rate; at < BIN_SECONDS; at += random.nextExponential() / rate) {
                arrival.accept(bin + at);
            }
        }
    }

    private double interpolated(double place) {
        int before = (int) place;
        double from = windows.get(before).rate();
        return from + (windows.get(Math.min(windows.size() - 1, before + 1)).rate() - from) * (place - before);
    }

    private static double gamma(double shape, SplittableRandom random) {
        return new GammaDistribution(new JDKRandomGenerator(random.nextInt()), shape, 1).sample();
    }
}

package com.example.documents;

import akka.stream.javadsl.Source;
import com.example.documents.Previews.Document;
import com.example.documents.Previews.Preview;
import com.example.documents.Previews.Render;
import io.swell.Swell;
import io.swell.handle.StreamStage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Renders so many documents, and writes the preview of each customer's latest one to target/previews. */
public final class Main {

    private final Path folder;
    private final Set<Long> processes = new HashSet<>();
    private final Map<String, Long> latestEnds = new HashMap<>();
    private int previews;
    private int outOfOrder;

    private Main(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] arguments) throws Exception {
        Swell swell = Swell.node().actor("previews", Render.class, Previews::create).start();
        if (Swell.isPoolProcess()) {
            return; // an added node only runs actors
        }
        int count = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 1_000;
        Main results = new Main(Files.createDirectories(Path.of("target/previews")));

        StreamStage<Document, Preview> previews = swell.stage("previews", Render.class, Render::new);
        var done = Source.range(1, count)
                .map(Statements::make)
                .via(previews.withOrderKey(Document::customer).withTotal(count).ordered())
                .runForeach(results::store, swell.system());

        try (swell) {
            done.toCompletableFuture().join();
            System.out.printf("previews: %d, out of order: %d, nodes: %d%n", results.previews, results.outOfOrder, results.processes.size());
        }
    }

    private void store(Preview preview) throws Exception {
        Files.write(folder.resolve(preview.customer() + ".png"), preview.png());
        previews++;
        Long before = latestEnds.put(preview.customer(), preview.ended());
        outOfOrder += before != null && preview.began() < before ? 1 : 0;
        if (processes.add(preview.process())) {
            System.out.println("process " + preview.process() + " has rendered its first document");
        }
    }
}

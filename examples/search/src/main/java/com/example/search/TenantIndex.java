package com.example.search;

import com.example.search.Search.Hit;
import com.example.search.Search.Page;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.queryparser.simple.SimpleQueryParser;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;

/** The paragraphs of one folder's text files, indexed in memory. Thread-safe. */
final class TenantIndex implements Closeable {

    private static final Analyzer ENGLISH = new EnglishAnalyzer();

    private final IndexSearcher searcher;

    private TenantIndex(Directory index) throws IOException {
        searcher = new IndexSearcher(DirectoryReader.open(index));
    }

    static TenantIndex of(Path folder) {
        Directory index = new ByteBuffersDirectory();
        try (Stream<Path> files = Files.walk(folder);
                IndexWriter writer = new IndexWriter(index, new IndexWriterConfig(ENGLISH))) {
            for (Path file : files.filter(TenantIndex::isText).toList()) {
                writer.addDocuments(paragraphs(file, folder.relativize(file).toString()));
            }
            writer.commit();
            return new TenantIndex(index);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isText(Path file) {
        return Files.isRegularFile(file) && file.toString().matches(".*\\.(md|txt|java)");
    }

    private static List<Document> paragraphs(Path file, String name) throws IOException {
        List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
        List<Document> paragraphs = new ArrayList<>();
        int first = 0;
        for (int end = 0; end <= lines.size(); end++) {
            if (end == lines.size() || lines.get(end).isBlank()) {
                if (end > first) {
                    Document paragraph = new Document();
                    paragraph.add(new StoredField("file", name));
                    paragraph.add(new StoredField("line", first + 1));
                    paragraph.add(new TextField("text", String.join(" ", lines.subList(first, end)), Field.Store.YES));
                    paragraphs.add(paragraph);
                }
                first = end + 1;
            }
        }
        return paragraphs;
    }

    Page<Hit> find(String words, int most) {
        try {
            return new Page<>(after(null, words, most).stream().map(this::hit).toList(), searcher.count(parse(words)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The matches that follow {@code last}, the best first; from the beginning if it is null. */
    List<ScoreDoc> after(ScoreDoc last, String words, int most) {
        try {
            return List.of(searcher.searchAfter(last, parse(words), most).scoreDocs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Hit hit(ScoreDoc match) {
        try {
            Document found = searcher.storedFields().document(match.doc);
            return new Hit(found.get("file"), found.getField("line").numericValue().intValue(), found.get("text"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Query parse(String words) {
        SimpleQueryParser parser = new SimpleQueryParser(ENGLISH, "text");
        parser.setDefaultOperator(BooleanClause.Occur.MUST);
        return parser.parse(words);
    }

    @Override
    public void close() throws IOException {
        searcher.getIndexReader().close();
    }
}

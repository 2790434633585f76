package io.swell.controller.status.cure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading.Holds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SavedBooksTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");
    private static final long AT = 1_800_000_000_000L;

    private static final byte[] FORMAT_1 = Base64.getDecoder()
            .decode(
                    "AQAEc2hvcAAAAAoAAAABAAAAAQAEc2l6ZQACNDAAE2l0cyBjb25uZWN0aW9uIHBvb2wABkxJS0VMWQAAAAEAHldpdGggc2l6ZTogNDAsIDEgbm9kZSB3b3VsZCBkbwAEc2l6ZQAAAApAOQAAAAAAAAAAAaMYXFAA");

    private static CaseBook read(byte[] saved) throws IOException {
        return Objects.requireNonNull(SavedBooks.read(saved).get(SHOP));
    }

    @Test
    void readsTheSentencesOfTheFirstFormatAndPassesThemOn() throws IOException {
        CaseBook book = read(SavedBooks.write(SavedBooks.read(FORMAT_1)));

        assertThat(book.connections().most()).isEqualTo(10);
        assertThat(book.ofLastDay())
                .extracting(Peak::remedy)
                .containsExactly(new Remedy.Worded(
                        Part.CONNECTIONS, Relief.LIKELY, Map.of("size", "40"), 1, "With size: 40, 1 node would do"));
        assertThat(book.ofLastDay().get(0).atMillis()).isEqualTo(AT);
    }

    /** A renamed component would change the format. */
    @Test
    void theSecondFormatHasCodesAndNumbers() throws IOException {
        Remedy.Held held = new Remedy.Held(0.5, 0.4, List.of(new Holds("GET /a", 2, 1)));
        List<Peak> peaks = List.of(
                new Peak(
                        "threads",
                        10,
                        25,
                        AT,
                        Optional.of(new Peak.Demand("GET /a", 50)),
                        new Remedy.LargerPools(
                                Part.THREADS,
                                Map.of("threads", "40"),
                                1,
                                50,
                                new Remedy.Totals(2, 1, 20, 40),
                                held,
                                Remedy.Burden.NONE)),
                new Peak("size", 10, 1, AT, Optional.empty(), new Remedy.FullDatabase(10, held)),
                new Peak(
                        "-Xmx",
                        300,
                        270,
                        AT,
                        Optional.empty(),
                        new Remedy.LargerHeap(Map.of("-Xmx", "832m"), 1, 300, 0.9, 0.5, 2048)));
        byte[] saved = SavedBooks.write(Map.of(
                SHOP,
                CaseBook.of(new CaseBook.Saved(10, peaks, Map.of("GET /a", new UsualRoutes.Usual(0.5, 0.7, 0))))));

        assertThat(read(saved).ofLastDay()).isEqualTo(peaks);
        assertThat(new String(saved, StandardCharsets.UTF_8).replace("\"", ""))
                .endsWith("{connectionsOfNode:10,peaks:["
                        + "{key:threads,size:10,load:25.0,atMillis:1800000000000,demand:{route:GET /a,perSecond:50.0},remedy:{kind:pools,part:THREADS,settings:{threads:40},nodes:1,perSecond:50.0,"
                        + "totals:{nodes:2,savedNodes:1,before:20,after:40},held:{seconds:0.5,calmSeconds:0.4,holders:[{route:GET /a,perSecond:2.0,busy:1.0}]},burden:{inRollout:0,atMaxReplicas:0}}},"
                        + "{key:size,size:10,load:1.0,atMillis:1800000000000,demand:null,remedy:{kind:database,busy:10,held:{seconds:0.5,calmSeconds:0.4,holders:[{route:GET /a,perSecond:2.0,busy:1.0}]}}},"
                        + "{key:-Xmx,size:300,load:270.0,atMillis:1800000000000,demand:null,remedy:{kind:heap,settings:{-Xmx:832m},nodes:1,heapMib:300,live:0.9,paused:0.5,memoryMib:2048}}],"
                        + "routes:{GET /a:{seconds:0.5,longestSeconds:0.7,slowSinceMillis:0}}}");
    }

    @Test
    void readsTheSecondFormat() throws IOException {
        byte[] stored = Base64.getDecoder()
                .decode(
                        "AgAHcHJpY2VycwAAAC57ImNvbm5lY3Rpb25zT2ZOb2RlIjowLCJwZWFrcyI6W10sInJvdXRlcyI6e319AARzaG9wAAAAe3siY29u"
                                + "bmVjdGlvbnNPZk5vZGUiOjAsInBlYWtzIjpbXSwicm91dGVzIjp7IkdFVCAvIjp7InNlY29uZHMiOjYuMTc1NUUtNSwibG9uZ2Vz"
                                + "dFNlY29uZHMiOjYuMTMxMTlFLTQsInNsb3dTaW5jZU1pbGxpcyI6MH19fQAHbGVhcm5lZAAAAC57ImNvbm5lY3Rpb25zT2ZOb2Rl"
                                + "IjowLCJwZWFrcyI6W10sInJvdXRlcyI6e319");

        assertThat(read(stored).saved().routes())
                .isEqualTo(Map.of("GET /", new UsualRoutes.Usual(6.1755E-5, 6.13119E-4, 0)));
    }

    @Test
    void refusesALaterFormatAndCutBytes() throws IOException {
        byte[] saved = SavedBooks.write(SavedBooks.read(FORMAT_1));

        assertThatThrownBy(() -> SavedBooks.read(new byte[] {3})).hasMessage("unknown format 3");
        assertThatThrownBy(() -> SavedBooks.read(Arrays.copyOf(saved, saved.length - 5)))
                .isInstanceOf(IOException.class);
    }
}

package io.swell.shared.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.recording.LoadRow.Hosted;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SampleDecoderTest {

    @Test
    void readsFormat2WhichHasNoCpuTimes() {
        SampleDecoder decoder = new SampleDecoder();
        decoder.begin(new RecordingHeader(0, 1, 0, 2));

        assertThat(decoder.decode(HexFormat.of().parseHex("136348616460494dcec8676763648812616263640300")))
                .containsExactly(new LoadSample(
                        0,
                        100,
                        List.of(new LoadRow(
                                new DeploymentId("echo"), 7, 6, 1, 0, 90, 20, 2, 3, List.of(6), Hosted.NONE))));
    }
}

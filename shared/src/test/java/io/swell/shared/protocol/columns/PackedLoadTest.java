package io.swell.shared.protocol.columns;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.Spelled;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PackedLoadTest {

    private static final int SEEDS = 500;

    @Test
    void unpacksTheSameRowsIntoUsedColumns() {
        LoadColumns reused = new LoadColumns();
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            LoadColumns columns = columns(random, random.nextInt(100));

            PackedLoad packed = PackedLoad.of(columns);
            packed.unpack(reused);

            assertThat(packed.rows()).isEqualTo(columns.rows());
            assertThat(Spelled.rows(packed.unpacked())).as("seed %d", seed).isEqualTo(Spelled.rows(columns));
            assertThat(reused.rows()).isEqualTo(columns.rows());
            assertThat(Spelled.rows(PackedLoad.of(reused).unpacked()))
                    .as("through reused columns, seed %d", seed)
                    .isEqualTo(Spelled.rows(columns));
        }
    }

    @Test
    void takesAsManyBytesOnTheWireAsItReports() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            PackedLoad packed = PackedLoad.of(columns(random, random.nextInt(200)));
            ByteBuffer wire = ByteBuffer.allocate(64 * 1_024);

            packed.write(wire);

            assertThat(wire.position()).as("seed %d", seed).isEqualTo(packed.wireBytes());
            assertThat(Spelled.out(PackedLoad.read(wire.flip())))
                    .as("seed %d", seed)
                    .isEqualTo(Spelled.out(packed));
        }
    }

    @Test
    void theByteOrderOfTheBufferDoesNotMatter() {
        PackedLoad packed = PackedLoad.of(columns(new Random(3), 50));
        ByteBuffer little = ByteBuffer.allocate(8 * 1_024).order(ByteOrder.LITTLE_ENDIAN);
        ByteBuffer big = ByteBuffer.allocate(8 * 1_024);

        packed.write(little);
        packed.write(big);

        assertThat(big.flip()).isEqualTo(little.flip());
    }

    @Test
    void packedLoadDoesNotChangeWithTheColumns() {
        LoadColumns columns = columns(new Random(5), 7);
        PackedLoad packed = PackedLoad.of(columns);
        String before = Spelled.out(packed);

        columns.set(3, 9, 9, LoadSnapshot.ZERO);
        columns.resize(2);

        assertThat(Spelled.out(packed)).isEqualTo(before);
    }

    @Test
    void anEmptyLoadTakesOneByte() {
        assertThat(PackedLoad.of(new LoadColumns())).isSameAs(PackedLoad.EMPTY);
        assertThat(PackedLoad.EMPTY.wireBytes()).isEqualTo(1);
        assertThat(PackedLoad.EMPTY.unpacked().rows()).isZero();
    }

    @Test
    void keepsTheOrderOfItsColumns() {
        LoadColumns columns = LoadColumns.ofSize(2);
        columns.set(0, 3, 2, new LoadSnapshot(1, 2, 300, 40_000, 90, 60, 7, 8, 9));
        columns.set(1, 7, 5, new LoadSnapshot(4, 9, 7_000_000, 11, 500, 400, 30, 20, 10));
        PackedLoad packed = PackedLoad.of(columns);
        ByteBuffer bytes = ByteBuffer.allocate(packed.wireBytes());

        packed.write(bytes);

        assertThat(HexFormat.of().formatHex(bytes.array()))
                .isEqualTo("020108000001040003010200030104000709d80400949dab03"
                        + "0216359c000009b401009a03010e00170110000c0112000101180019");
    }

    private static LoadColumns columns(Random random, int rows) {
        LoadColumns columns = LoadColumns.ofSize(rows);
        int narrowest = random.nextInt(Long.SIZE);
        for (int row = 0; row < rows; row++) {
            columns.set(
                    row,
                    random.nextInt() >> Math.min(narrowest, 31),
                    random.nextInt(2) * random.nextInt(),
                    new LoadSnapshot(
                            0,
                            random.nextInt() >> Math.min(narrowest, 31),
                            any(random, narrowest),
                            any(random, 0),
                            any(random, narrowest),
                            any(random, narrowest),
                            17,
                            any(random, 63),
                            any(random, 40)));
        }
        return columns;
    }

    private static long any(Random random, int narrowest) {
        return random.nextLong() >> (narrowest + random.nextInt(Long.SIZE - narrowest));
    }
}

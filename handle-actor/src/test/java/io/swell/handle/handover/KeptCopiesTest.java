package io.swell.handle.handover;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KeptCopiesTest {

    @Test
    void keepsExactlyWhatWasNotDroppedAlsoIfADropOvertakesItsPiece() {
        Seeds.check(200, random -> {
            KeptCopies<String> copies = new KeptCopies<>();
            List<Long> added = new ArrayList<>();
            Set<Long> dropped = new HashSet<>();
            for (long next = 1; next < 200; next += 10) {
                List<Long> numbers = LongStream.range(next, next + 10)
                        .filter(it -> it % 10 == 5 || random.nextBoolean())
                        .boxed()
                        .toList();
                copies.add("piece", numbers, 100);
                added.addAll(numbers);
                long first = random.nextLong(1, next + 30);
                long last = first + random.nextInt(25);
                copies.drop(first, last);
                LongStream.rangeClosed(first, last).forEach(dropped::add);
            }
            added.removeAll(dropped);
            long bytes = copies.bytes();

            List<KeptCopies.Kept<String>> kept = copies.takeAll();

            assertThat(kept.stream().flatMap(it -> it.left().stream().mapToObj(index -> it.numbers()[index])))
                    .isEqualTo(added);
            assertThat(kept).noneMatch(it -> it.left().isEmpty());
            assertThat(bytes).isEqualTo(100L * kept.size());
        });
    }
}

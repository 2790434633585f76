package com.example.words;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
class WordCountTest {

    @Test
    void aReplicaCountsTheWords(@Autowired WordCount client) {
        assertThat(client).isNotInstanceOf(SplittingWordCount.class);
        assertThat(client.count(" How many  words are these? ")).isEqualTo(5);
    }
}

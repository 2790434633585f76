package com.example.words;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.annotation.Transactional;

@SpringBootTest(properties = "swell.spring.strict=true")
class DocumentsTest {

    @Autowired
    Documents documents;

    @Autowired
    Reports reports;

    @Test
    @WithMockUser(username = "tester", roles = "EDITOR")
    void theWorkerCountsWhatWasAddedForLater() {
        documents.add("tester", "one two three");
        documents.addAndCountLater("tester", "four five");

        await().atMost(Duration.ofMinutes(2)).pollInSameThread().untilAsserted(() ->
                assertThat(reports.ofCurrentUser()).isEqualTo(new Reports.Report("tester", 2, 5)));
    }

    @Test
    @WithMockUser(roles = "READER")
    void onlyEditorsGetReports() {
        assertThatThrownBy(reports::ofCurrentUser).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    @Transactional
    @WithMockUser(roles = "EDITOR")
    void aQueryOutsideTheCallersTransactionIsRefused() {
        assertThatThrownBy(reports::ofCurrentUser)
                .isInstanceOf(IllegalTransactionStateException.class)
                .hasMessageContaining("reports.ofCurrentUser");
    }

    /** Replicas and workers commit their own transactions, so a rollback of the test would not clean up. */
    @BeforeEach
    void removeTheTestersDocuments(@Autowired JdbcClient sql) {
        sql.sql("DELETE FROM counting_jobs USING documents d WHERE document = d.id AND d.author = 'tester'").update();
        sql.sql("DELETE FROM documents WHERE author = 'tester'").update();
    }
}

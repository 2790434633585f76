package com.example.words;

import io.swell.postgres.PostgresQueue;
import io.swell.spring.SwellDeployment;
import io.swell.worker.QueueWorker;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

@Configuration
class CountingJobs {

    @Bean
    @SwellDeployment("counter")
    QueueWorker<PostgresQueue.Job> counter(DataSource database, JdbcClient sql, WordCount wordCount) {
        return QueueWorker.of(new PostgresQueue(database, "counting_jobs").withColumns("document"), job -> {
            Long id = job.get("document", Long.class);
            String text = sql.sql("SELECT text FROM documents WHERE id = ?").param(id).query(String.class).single();
            sql.sql("UPDATE documents SET words = ? WHERE id = ?").params(wordCount.count(text), id).update();
        });
    }
}

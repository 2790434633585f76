package com.example.words;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A plain bean, since it owns the transactions. It shows the two ways to combine one with a deployment. */
@Service
class Documents {

    private final WordCount wordCount;
    private final JdbcClient sql;
    private final TransactionTemplate transaction;

    Documents(WordCount wordCount, JdbcClient sql, TransactionTemplate transaction) {
        this.wordCount = wordCount;
        this.sql = sql;
        this.transaction = transaction;
    }

    public long add(String author, String text) {
        int words = wordCount.count(text); // no transaction is open, and no connection is held
        return transaction.execute(status -> insert(author, text, words));
    }

    @Transactional
    public long addAndCountLater(String author, String text) {
        long id = insert(author, text, null);
        sql.sql("INSERT INTO counting_jobs (document) VALUES (?)").param(id).update();
        return id;
    }

    private long insert(String author, String text, Integer words) {
        return sql.sql("INSERT INTO documents (author, text, words) VALUES (?, ?, ?) RETURNING id")
                .params(author, text, words)
                .query(Long.class)
                .single();
    }
}

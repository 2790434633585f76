package com.example.words;

import io.swell.spring.SwellDeployment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.server.ResponseStatusException;

@SwellDeployment(value = "reports", maxOngoingRequests = SwellDeployment.AUTO)
class SqlReports implements Reports {

    private static final Logger LOG = LoggerFactory.getLogger(SqlReports.class);

    private final JdbcClient sql;

    SqlReports(JdbcClient sql) {
        this.sql = sql;
    }

    @Override
    @PreAuthorize("hasRole('EDITOR')")
    public Report ofCurrentUser() {
        String author = SecurityContextHolder.getContext().getAuthentication().getName();
        LOG.info("Writing the report of {}", author);
        return sql.sql("SELECT author, count(*) AS documents, coalesce(sum(words), 0) AS words"
                        + " FROM documents WHERE author = ? GROUP BY author")
                .param(author)
                .query(Report.class)
                .optional()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "no documents yet"));
    }
}

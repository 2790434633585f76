package com.acme.library;

import jakarta.persistence.EntityNotFoundException;
import jakarta.persistence.OptimisticLockException;
import java.nio.file.ProviderNotFoundException;
import java.sql.SQLException;
import java.util.List;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.EmptyResultDataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.orm.ObjectOptimisticLockingFailureException;
import org.springframework.orm.jpa.JpaObjectRetrievalFailureException;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;

/** What Spring and JPA throw from the services of ordinary applications. */
public final class CommonExceptions {

    private CommonExceptions() {}

    public static List<RuntimeException> all() {
        SQLException cause = new SQLException("refused", "42000");
        Book stale = new Book();
        stale.author = new Author();
        stale.author.books.add(stale);
        return List.of(
                new DuplicateKeyException("taken", cause),
                new CannotAcquireLockException("locked", cause),
                new EmptyResultDataAccessException(1),
                new BadSqlGrammarException("query", "select nothing", cause),
                new UncategorizedSQLException("query", "select 1", cause),
                new CannotGetJdbcConnectionException("no connection", cause),
                new ObjectOptimisticLockingFailureException(Book.class, 7L),
                new ObjectOptimisticLockingFailureException(Book.class.getName(), 7L),
                new JpaObjectRetrievalFailureException(new EntityNotFoundException("gone")),
                new OptimisticLockException("stale", null, stale),
                new UnexpectedRollbackException("rolled back"),
                new TransactionSystemException("no commit", cause),
                new ProviderNotFoundException("no file system"),
                new BadCredentialsException("wrong password"),
                new AuthorizationDeniedException("denied"));
    }
}

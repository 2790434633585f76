package com.acme.library;

import static java.util.Objects.requireNonNull;

import io.swell.spring.SwellDeployment;
import jakarta.servlet.http.HttpServletRequest;
import java.util.HashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.validation.BindException;
import org.springframework.validation.MapBindingResult;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.server.ResponseStatusException;

@SwellDeployment(value = "desk", maxOngoingRequests = 3, perReplicaCallbacks = true)
class FrontDesk implements Desk {

    static final class Overdue extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final int days;

        Overdue(int days) {
            this.days = days;
        }
    }

    private final HttpServletRequest request;
    private final JdbcTemplate sql;
    private final Catalogue catalogue;
    private final ApplicationEventPublisher events;
    private final AtomicInteger closings = new AtomicInteger();
    private final AtomicInteger present = new AtomicInteger();
    private final AtomicInteger mostPresent = new AtomicInteger();
    private final CyclicBarrier three = new CyclicBarrier(3);
    private volatile boolean isLoaded;

    FrontDesk(HttpServletRequest request, JdbcTemplate sql, Catalogue catalogue, ApplicationEventPublisher events) {
        this.request = request;
        this.sql = sql;
        this.catalogue = catalogue;
        this.events = events;
    }

    @EventListener(ApplicationReadyEvent.class)
    void load() {
        isLoaded = true;
    }

    @EventListener
    void on(Closing closing) {
        closings.incrementAndGet();
    }

    @Override
    public String context() {
        LoggerFactory.getLogger(FrontDesk.class).warn("at the desk");
        Authentication user = SecurityContextHolder.getContext().getAuthentication();
        return String.join(
                " ",
                MDC.get("traceId"),
                MDC.get("tenant"),
                LocaleContextHolder.getLocale().getLanguage(),
                user == null
                        ? "nobody"
                        : user.getName()
                                + AuthorityUtils.authorityListToSet(user.getAuthorities()).stream()
                                        .sorted()
                                        .toList() + " " + user.getCredentials());
    }

    @Override
    public CompletableFuture<String> contextLater() {
        return CompletableFuture.completedFuture(context());
    }

    @Override
    public Stream<String> contextAsStream() {
        return Stream.generate(this::context).limit(1);
    }

    @Override
    @PreAuthorize("hasRole('CLERK')")
    public String forClerks() {
        return "allowed";
    }

    @Override
    @PreAuthorize("isAuthenticated()")
    public String forMembers() {
        return "allowed";
    }

    @Override
    public String principalClass() {
        return SecurityContextHolder.getContext()
                .getAuthentication()
                .getPrincipal()
                .getClass()
                .getSimpleName();
    }

    @Override
    public String webRequest() {
        return request.getRequestURI();
    }

    @Override
    public boolean isLoaded() {
        return isLoaded;
    }

    @Override
    public int countBooks() {
        return requireNonNull(sql.queryForObject("select count(*) from book", Integer.class));
    }

    @Override
    public void donate(String title) {
        catalogue.add(new Catalogue.Entry(title, "Anonymous"));
    }

    @Override
    public void lend(String title) {
        events.publishEvent(new Lent(title));
    }

    @Override
    public int closings() {
        return closings.get();
    }

    @Override
    public int meet() throws Exception {
        mostPresent.accumulateAndGet(present.incrementAndGet(), Math::max);
        three.await(2, TimeUnit.MINUTES);
        present.decrementAndGet();
        return mostPresent.get();
    }

    @Override
    public void fail(String how) {
        throw switch (how) {
            case "status" -> new ResponseStatusException(HttpStatus.GONE, "withdrawn");
            case "problem" -> {
                ErrorResponseException busy = new ErrorResponseException(HttpStatus.TOO_MANY_REQUESTS);
                busy.getHeaders().add("Retry-After", "7");
                busy.getBody().setProperty("queue", 12);
                yield busy;
            }
            case "attached" -> new Attached();
            case "own" -> new Overdue(9);
            case "argument" -> new IllegalArgumentException("no such shelf");
            default -> new RuntimeException("the lamp is broken");
        };
    }

    @Override
    public void failAsLibrary(int index) {
        throw CommonExceptions.all().get(index);
    }

    @Override
    public void checkForm() throws BindException {
        BindException errors = new BindException(new MapBindingResult(new HashMap<>(), "form"));
        errors.rejectValue("age", "tooYoung", new Object[] {16}, "must be 16");
        throw errors;
    }
}

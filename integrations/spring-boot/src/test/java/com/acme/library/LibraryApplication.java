package com.acme.library;

import jakarta.validation.ConstraintViolationException;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An ordinary web application with JPA, validation, security and tracing. Only its two annotations name Swell. */
@SpringBootApplication
@EnableMethodSecurity
public class LibraryApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(LibraryApplication.class, arguments);
        System.out.println("the library is open");
    }

    @Bean
    SecurityFilterChain security(HttpSecurity http) throws Exception {
        return http.httpBasic(Customizer.withDefaults()).build();
    }

    @Bean
    UserDetailsService users() {
        return new InMemoryUserDetailsManager(
                User.withUsername("ann").password("{noop}secret").roles("CLERK").build(),
                User.withUsername("bo").password("{noop}secret").roles("READER").build());
    }

    @TransactionalEventListener
    void remind(Desk.Lent lent) {}

    @RestController
    static class Web {
        private final Catalogue catalogue;
        private final Desk desk;

        Web(Catalogue catalogue, Desk desk) {
            this.catalogue = catalogue;
            this.desk = desk;
        }

        @GetMapping("/add")
        void add(String title, String author) {
            catalogue.add(new Catalogue.Entry(title, author));
        }

        @GetMapping("/find")
        Catalogue.Entry find(String title) {
            return catalogue.find(title);
        }

        @GetMapping("/context")
        String context() {
            MDC.put("tenant", "acme");
            try {
                LoggerFactory.getLogger(Web.class).warn("at the door");
                return String.join(
                        "\n",
                        desk.context(),
                        desk.contextLater().join(),
                        desk.contextAsStream().toList().get(0));
            } finally {
                MDC.remove("tenant");
            }
        }

        @GetMapping("/clerks")
        String clerks() {
            return desk.forClerks();
        }

        @GetMapping("/members")
        String members() {
            return desk.forMembers();
        }

        @GetMapping("/request")
        String request() {
            return desk.webRequest();
        }

        @GetMapping("/fail")
        void fail(String how) {
            desk.fail(how);
        }

        @ExceptionHandler
        ResponseEntity<String> invalid(ConstraintViolationException invalid) {
            return ResponseEntity.badRequest()
                    .body(invalid.getConstraintViolations().stream()
                            .map(it -> it.getRootBeanClass().getSimpleName() + " " + it.getPropertyPath() + "='"
                                    + it.getInvalidValue() + "' " + it.getMessage())
                            .sorted()
                            .collect(Collectors.joining("; ")));
        }

        @ExceptionHandler(DataIntegrityViolationException.class)
        ResponseEntity<String> conflict() {
            return ResponseEntity.status(HttpStatus.CONFLICT).body("taken");
        }

        @ExceptionHandler
        ResponseEntity<String> overdue(FrontDesk.Overdue overdue) {
            return ResponseEntity.status(HttpStatus.PAYMENT_REQUIRED).body(overdue.days + " days");
        }

        @ExceptionHandler
        ResponseEntity<String> wrong(IllegalArgumentException wrong) {
            return ResponseEntity.badRequest().body(wrong.getMessage());
        }
    }
}

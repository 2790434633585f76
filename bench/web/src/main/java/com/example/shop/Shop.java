package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** An ordinary web application, which runs with and without Swell. */
@SpringBootApplication
@RestController
public class Shop {

    @Entity(name = "Book")
    public static class Book {
        @Id
        long id;

        String title;
    }

    private final EntityManager database;

    Shop(EntityManager database) {
        this.database = database;
    }

    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }

    /** Holds a connection for this long, as a slow query does. */
    @GetMapping("/books")
    @Transactional(readOnly = true)
    public long books(@RequestParam double seconds) {
        database.createNativeQuery("select cast(pg_sleep(?1) as text)")
                .setParameter(1, seconds)
                .getSingleResult();
        return database.createQuery("select count(b) from Book b", Long.class).getSingleResult();
    }

    @GetMapping("/empty")
    public String empty() {
        return "";
    }
}

package com.example.shop;

import io.swell.spring.SwellDeployment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Runs the code of the page {@code /books} as a service. */
@RestController
public class AsService {

    public interface Books {
        long count(double seconds);
    }

    @SwellDeployment("shop")
    static class ShopsBooks implements Books {
        private final Shop shop;

        ShopsBooks(Shop shop) {
            this.shop = shop;
        }

        @Override
        public long count(double seconds) {
            return shop.books(seconds);
        }
    }

    private final Books books;

    AsService(Books books) {
        this.books = books;
    }

    @GetMapping("/service/books")
    public long books(@RequestParam double seconds) {
        return books.count(seconds);
    }
}

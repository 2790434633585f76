package com.example.shop;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A web application that knows nothing of Swell. With ten connections, one pod answers 20 requests a second. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class ShopApplication {

    private static final byte[] CATALOG = new byte[256 * 1024];

    private final JdbcTemplate database;

    ShopApplication(JdbcTemplate database) {
        this.database = database;
        database.execute("CREATE ALIAS SLOW_QUERY FOR 'java.lang.Thread.sleep(long)'");
    }

    /** Holds a connection for half a second, and computes a little. */
    @GetMapping("/offers")
    String offers() throws NoSuchAlgorithmException {
        database.execute("CALL SLOW_QUERY(500)");
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(CATALOG));
    }

    public static void main(String[] arguments) {
        SpringApplication.run(ShopApplication.class, arguments);
    }
}

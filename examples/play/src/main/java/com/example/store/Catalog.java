package com.example.store;

import javax.inject.Singleton;

/** Stands for a database. */
@Singleton
class Catalog {

    long cents(String item) throws InterruptedException {
        Thread.sleep(200);
        return 100L * item.length();
    }
}

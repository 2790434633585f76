package com.example.carts;

/** Marks what travels between nodes, for Jackson. */
public interface Message {}

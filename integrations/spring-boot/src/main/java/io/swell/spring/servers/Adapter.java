package io.swell.spring.servers;

/** The part of the starter for one kind of server or pool. */
interface Adapter {

    /** Called about once a second on one thread, while the application runs. */
    default void everySecond() {}

    /** The application's servers listen. */
    default void listening(SharedPorts ports) {}
}

package io.swell.node.demo;

/** Marks the demo's messages between JVMs; {@code demo-cluster.conf} binds them to a serializer. */
public interface DemoMessage {}

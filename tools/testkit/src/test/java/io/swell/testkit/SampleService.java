package io.swell.testkit;

import io.swell.NodeBuilder;
import io.swell.Swell;

/** A service in {@code src/test/samples}, written in another language or with a code generator, and the test of its answers. */
public interface SampleService {

    void register(NodeBuilder node);

    void assertAnswers(Swell caller) throws Exception;
}

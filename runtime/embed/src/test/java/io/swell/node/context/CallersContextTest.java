package io.swell.node.context;

import org.junit.jupiter.api.Test;

class CallersContextTest {

    @Test
    void allCodeOfACallHasItsCallersBaggageWithoutAnAgent() throws Exception {
        try (TenantCalls calls = new TenantCalls(TenantLibrary.API)) {
            calls.checkCalls();
        }
    }
}

package io.swell.node.workers;

import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.serving.Work;
import java.util.concurrent.CompletionStage;

/** Gives a replica the work of a consumer, which needs no start or stop besides. */
record ConsumerHandler(Work.Source source) implements RequestHandler<Object, Object>, Work.Source {

    @Override
    public Work work(Work.Site site) {
        return source.work(site);
    }

    @Override
    public CompletionStage<Object> handle(Object request, RequestContext context) {
        throw new IllegalStateException("a replica passes no request to a handler that has its own work");
    }
}

package com.example.search;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.JavaFlowSupport;
import io.swell.Swell;
import java.util.concurrent.CompletionException;

/** Without arguments a node that serves. With a tenant and words, a process that joins it, searches once, and leaves. */
public final class SearchNode {

    public static void main(String[] arguments) {
        if (arguments.length == 0) {
            ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "search");
            Swell.node(system).service("search", Search.class, LuceneSearch::new).start();
        } else if (arguments.length == 2) {
            searchOnce(arguments[0], arguments[1], false);
        } else if (arguments.length == 3 && arguments[2].equals("--all")) {
            searchOnce(arguments[0], arguments[1], true);
        } else {
            System.err.println("usage: java -jar search.jar [TENANT WORDS [--all]]");
            System.exit(2);
        }
    }

    private static void searchOnce(String tenant, String words, boolean all) {
        System.setProperty("config.resource", "caller.conf");
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "search");
        Search search = Swell.get(system).client("search", Search.class);
        try {
            if (all) {
                JavaFlowSupport.Source.fromPublisher(search.findAll(tenant, words))
                        .runForeach(SearchNode::print, system)
                        .toCompletableFuture()
                        .join();
            } else {
                Search.Page<Search.Hit> page = search.find(tenant, words);
                page.items().forEach(SearchNode::print);
                System.out.println(page.items().size() + " of " + page.total() + " paragraphs");
            }
        } catch (CompletionException e) {
            System.out.println(e.getCause().getMessage());
        } catch (Search.UnknownTenant e) {
            System.out.println(e.getMessage() + "; there are " + search.tenants());
        } finally {
            system.terminate();
        }
    }

    private static void print(Search.Hit hit) {
        System.out.printf("%s:%d  %.100s%n", hit.file(), hit.line(), hit.text());
    }
}

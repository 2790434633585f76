package com.example.search;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.Swell;

/** Without arguments a node that serves. With a tenant and words, a process that joins it, searches once, and leaves. */
public final class SearchNode {

    public static void main(String[] arguments) {
        if (arguments.length == 0) {
            ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "search");
            Swell.node(system).service("search", Search.class, LuceneSearch::new).start();
        } else if (arguments.length == 2) {
            searchOnce(arguments[0], arguments[1]);
        } else {
            System.err.println("usage: java -jar search.jar [TENANT WORDS]");
            System.exit(2);
        }
    }

    private static void searchOnce(String tenant, String words) {
        System.setProperty("config.resource", "caller.conf");
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "search");
        Search search = Swell.get(system).client("search", Search.class);
        try {
            Search.Page<Search.Hit> page = search.find(tenant, words);
            page.items().forEach(hit -> System.out.printf("%s:%d  %.100s%n", hit.file(), hit.line(), hit.text()));
            System.out.println(page.items().size() + " of " + page.total() + " paragraphs");
        } catch (Search.UnknownTenant e) {
            System.out.println(e.getMessage() + "; there are " + search.tenants());
        } finally {
            system.terminate();
        }
    }
}

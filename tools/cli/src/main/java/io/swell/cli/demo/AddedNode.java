package io.swell.cli.demo;

import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.node.demo.DemoActor;

/** The main class of the JVM that the demo's pool adds. */
public final class AddedNode {

    private AddedNode() {}

    public static void main(String[] arguments) {
        withActor(Swell.node()).start();
    }

    static NodeBuilder withActor(NodeBuilder node) {
        return node.actor(Wave.DEPLOYMENT.name(), DemoActor.Work.class, DemoActor::worker);
    }
}

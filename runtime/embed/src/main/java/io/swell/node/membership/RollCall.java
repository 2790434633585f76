package io.swell.node.membership;

import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.Majority.Presence;
import io.swell.node.membership.MemberView.Node;
import io.swell.shared.protocol.SeedCommand.Evidence;
import io.swell.shared.protocol.SeedCommand.Standing;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds out which members are on this node's side, and which have ended. It goes by their own answers: Akka's reachability does not tell a
 * dead node from a broken link, and in a large cluster it takes long to be complete. Time is counted in ticks of one second, so a pause of
 * this node counts against no other.
 */
final class RollCall {

    /** An answer shows for so many ticks that its sender is on this side. */
    static final int FRESH = 3;

    /** What this node has found out about one member. */
    static final class Inquiry {
        private final long uid;
        private int silentTicks;
        private int refusedTicks;
        private boolean hasAnswered;
        private boolean isRefused;
        private boolean wasCutOff;
        private boolean hasHealed;
        private boolean isUnlisted;
        private boolean isQuarantined;
        private boolean isReplaced;

        /** The member to whose side a new process at the address gives the vote; empty for none. */
        private String successorBacks = "";

        /** Of the latest question that was answered. */
        private long askedMillis = Long.MIN_VALUE;

        private Inquiry(long uid) {
            this.uid = uid;
        }

        int silentTicks() {
            return silentTicks;
        }

        int refusedTicks() {
            return refusedTicks;
        }

        boolean isUnlisted() {
            return isUnlisted;
        }

        boolean isQuarantined() {
            return isQuarantined;
        }

        /** Whether another process has answered at its address. */
        boolean isReplaced() {
            return isReplaced;
        }

        boolean successorWaits() {
            return !successorBacks.isEmpty();
        }

        private boolean isFresh() {
            return hasAnswered && silentTicks <= FRESH;
        }
    }

    private final String self;
    private Map<String, Inquiry> inquiries = Map.of();

    RollCall(String self) {
        this.self = self;
    }

    /** Goes on with these members, and forgets all others. */
    void tick(List<Node> members) {
        Map<String, Inquiry> before = inquiries;
        inquiries = new HashMap<>();
        for (Node member : members) {
            Inquiry inquiry = before.get(member.address());
            if (inquiry != null && inquiry.uid == member.process().uid()) {
                inquiry.silentTicks++;
                inquiry.refusedTicks = inquiry.isRefused ? inquiry.refusedTicks + 1 : 0;
            } else {
                inquiry = new Inquiry(member.process().uid());
            }
            inquiries.put(member.address(), inquiry);
        }
    }

    /** Those that have not answered for so many ticks, or not at all. */
    List<String> toAsk(int silentTicks) {
        return inquiries.entrySet().stream()
                .filter(each -> !each.getValue().hasAnswered || each.getValue().silentTicks >= silentTicks)
                .map(Map.Entry::getKey)
                .toList();
    }

    Optional<Inquiry> about(String address) {
        return Optional.ofNullable(inquiries.get(address));
    }

    void answered(TellCluster answer, long askedMillis) {
        about(answer.answerer().address()).ifPresent(inquiry -> {
            Optional<Evidence> evidence = answer.standing().flatMap(Standing::evidence);
            inquiry.isReplaced = answer.answerer().uid() != inquiry.uid;
            inquiry.successorBacks = inquiry.isReplaced && answer.members() == 0
                    ? evidence.map(Evidence::backs).orElse(self)
                    : "";
            inquiry.isQuarantined = evidence.filter(Evidence::isQuarantined).isPresent();
            inquiry.isUnlisted &= inquiry.isReplaced;
            inquiry.askedMillis = Math.max(inquiry.askedMillis, askedMillis);
            inquiry.hasAnswered = true;
            inquiry.silentTicks = 0;
            inquiry.isRefused = false;
            inquiry.wasCutOff = false;
            inquiry.hasHealed = false;
        });
    }

    /**
     * When a cut network heals, the member's silence is counted anew, once. TCP doubles its pauses during the cut, so the old connections
     * may stay silent for as long again.
     */
    void connected(String address, Contact contact) {
        about(address).ifPresent(inquiry -> {
            inquiry.isRefused = contact == Contact.REFUSED;
            inquiry.wasCutOff |= contact == Contact.UNREACHABLE;
            if (contact == Contact.SILENT && inquiry.wasCutOff && !inquiry.hasHealed) {
                inquiry.hasHealed = true;
                inquiry.hasAnswered = false;
                inquiry.silentTicks = 0;
            }
        });
    }

    /** The member's provider or platform no longer lists it. */
    void unlisted(String address) {
        about(address).filter(inquiry -> !answers(address)).ifPresent(inquiry -> inquiry.isUnlisted = true);
    }

    /** Whether the member itself has answered lately. */
    boolean answers(String address) {
        return address.equals(self)
                || about(address).filter(it -> it.isFresh() && !it.isReplaced).isPresent();
    }

    /** By the latest answers. */
    Function<String, Presence> presences(MemberView view) {
        return address -> presence(address, view, Inquiry::isFresh);
    }

    /** By the answers to the questions from that time on. */
    Function<String, Presence> presencesSince(long millis, MemberView view) {
        return address -> presence(address, view, inquiry -> inquiry.askedMillis >= millis);
    }

    Stream<Long> timesOfQuestions() {
        return inquiries.values().stream().map(inquiry -> inquiry.askedMillis).distinct();
    }

    /** A member that is downed without proof counts for the other side. Otherwise a node could down one of three, and then one of two. */
    private Presence presence(String address, MemberView view, Predicate<Inquiry> isRecent) {
        Inquiry inquiry = inquiries.get(address);
        if (inquiry == null) {
            return address.equals(self) ? Presence.HERE : Presence.AWAY;
        }
        if (inquiry.isUnlisted || (inquiry.isRefused && MemberView.shareHost(self, address))) {
            return Presence.ENDED;
        }
        boolean counts = inquiry.isReplaced
                ? answers(inquiry.successorBacks)
                : view.at(address).filter(Node::isActive).isPresent();
        return counts && isRecent.test(inquiry) ? Presence.HERE : Presence.AWAY;
    }
}

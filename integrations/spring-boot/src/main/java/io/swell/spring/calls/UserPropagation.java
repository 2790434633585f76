package io.swell.spring.calls;

import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.replica.IncomingRequest;
import io.swell.replica.RequestInterceptor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;

/**
 * Gives a method the name and authorities of its caller's user, if the application has chosen that. Credentials and details never
 * travel. An anonymous or remembered user stays one, so that {@code isAuthenticated()} and its relatives decide as at the caller.
 */
final class UserPropagation implements CallInterceptor, RequestInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(UserPropagation.class);

    /** Its texts are the kind of authentication, the kind of principal, the name, and the authorities. */
    private static final String KEY = "spring.user";

    private static final String ANONYMOUS = "anonymous";
    private static final String REMEMBERED = "remembered";
    private static final String DETAILS = "details";

    private final boolean isEnabled;
    private final SecurityContextHolderStrategy holder;
    private final AtomicBoolean mayWarn;
    private final AtomicBoolean mayWarnOfPrincipal = new AtomicBoolean(true);

    /** @param choice empty if the application has not chosen */
    UserPropagation(Optional<Boolean> choice, BeanFactory beans) {
        this.isEnabled = choice.orElse(false);
        this.mayWarn = new AtomicBoolean(choice.isEmpty());
        this.holder = beans.getBeanProvider(SecurityContextHolderStrategy.class)
                .getIfUnique(SecurityContextHolder::getContextHolderStrategy);
    }

    @Override
    public void intercept(OutgoingCall call) {
        if (!isEnabled && !mayWarn.get()) {
            return;
        }
        Authentication user = holder.getContext().getAuthentication();
        if (user == null || !user.isAuthenticated()) {
            call.removeBaggage(KEY);
        } else if (isEnabled) {
            warnOfPrincipal(user.getPrincipal());
            call.putBaggage(KEY, encode(user));
        } else if (!(user instanceof AnonymousAuthenticationToken) && mayWarn.getAndSet(false)) {
            LOG.warn(
                    "The caller's user does not reach the replica; set swell.spring.propagate.user to true, or to false if no"
                            + " deployment needs it. deployment={} method={}",
                    call.deployment(),
                    call.method());
        }
    }

    private void warnOfPrincipal(@Nullable Object principal) {
        if (principal != null
                && !(principal instanceof String)
                && principal.getClass() != User.class
                && mayWarnOfPrincipal.getAndSet(false)) {
            LOG.warn(
                    "Replicas get only the name and authorities of the user, not its {}; pass other attributes as arguments.",
                    principal.getClass().getSimpleName());
        }
    }

    private static String encode(Authentication user) {
        String kind = user instanceof AnonymousAuthenticationToken
                ? ANONYMOUS
                : user instanceof RememberMeAuthenticationToken ? REMEMBERED : "full";
        return BaggageText.join(Stream.concat(
                Stream.of(
                        kind,
                        user.getPrincipal() instanceof UserDetails ? DETAILS : "name",
                        Objects.requireNonNullElse(user.getName(), "")),
                user.getAuthorities().stream()
                        .map(GrantedAuthority::getAuthority)
                        .filter(Objects::nonNull)));
    }

    @Override
    public void intercept(IncomingRequest request) throws Exception {
        String text = request.baggage().get(KEY);
        if (!isEnabled || text == null) {
            return;
        }
        Authentication user = decode(BaggageText.split(text));
        request.around(() -> {
            SecurityContext before = holder.getContext();
            SecurityContext callers = holder.createEmptyContext();
            callers.setAuthentication(user);
            holder.setContext(callers);
            return () -> holder.setContext(before);
        });
    }

    private static Authentication decode(List<String> texts) {
        String name = texts.get(2);
        List<GrantedAuthority> authorities = AuthorityUtils.createAuthorityList(texts.subList(3, texts.size()));
        Object principal = texts.get(1).equals(DETAILS) ? new User(name, "", authorities) : name;
        return switch (texts.getFirst()) {
            case ANONYMOUS -> new AnonymousAuthenticationToken(KEY, principal, authorities);
            case REMEMBERED -> new RememberMeAuthenticationToken(KEY, principal, authorities);
            default -> UsernamePasswordAuthenticationToken.authenticated(principal, null, authorities);
        };
    }
}

package io.swell.spring.calls;

import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.replica.IncomingRequest;
import io.swell.replica.RequestInterceptor;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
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
 * Gives a method the name and authorities of its caller's user. Credentials and details never
 * travel. An anonymous or remembered user stays one, so that {@code isAuthenticated()} and its relatives decide as at the caller.
 */
final class UserPropagation implements CallInterceptor, RequestInterceptor {

    /** Marks a user that throws when it is asked for what could not be sent, so that no check decides by a substitute. */
    public interface Partial {}

    private static final String NO_PRINCIPAL =
            "A deployment gets the name and authorities of its caller's user, but not"
                    + " a principal with a class of its own. Call getName(), or pass its attributes as arguments. To get a plain"
                    + " User or String instead, set swell.spring.propagate.user=true";
    private static final String NO_AUTHORITIES =
            "The caller's user has too many authorities to send them to a" + " deployment. Check them before the call";

    /** Its texts are the kind of authentication, the kind of principal, what is withheld, the name, and the authorities. */
    private static final String KEY = "spring.user";

    private static final String ANONYMOUS = "anonymous";
    private static final String REMEMBERED = "remembered";
    private static final String DETAILS = "details";

    /** What the baggage has left beside the logging context and the trace. A user with many authorities must not fail a call that needs none. */
    private static final int MOST_BYTES = 5_632;

    private static final String PRINCIPAL = "getPrincipal";
    private static final String AUTHORITIES = "getAuthorities";

    private final boolean replacesPrincipal;
    private final SecurityContextHolderStrategy holder;

    /** @param replacesPrincipal whether the application accepts a plain principal in place of its own */
    UserPropagation(boolean replacesPrincipal, BeanFactory beans) {
        this.replacesPrincipal = replacesPrincipal;
        this.holder = beans.getBeanProvider(SecurityContextHolderStrategy.class)
                .getIfUnique(SecurityContextHolder::getContextHolderStrategy);
    }

    @Override
    public void intercept(OutgoingCall call) {
        Authentication user = holder.getContext().getAuthentication();
        if (user == null || !user.isAuthenticated()) {
            call.removeBaggage(KEY);
        } else if (!(user instanceof Partial)) { // otherwise the call inherits the user of its request
            call.putBaggage(KEY, encode(user));
        }
    }

    private String encode(Authentication user) {
        Object principal = user.getPrincipal();
        boolean isPlain = principal == null || principal instanceof String || principal.getClass() == User.class;
        String withheld = isPlain || replacesPrincipal ? "" : PRINCIPAL;
        String whole = encode(user, withheld, user.getAuthorities());
        return whole.length() <= MOST_BYTES ? whole : encode(user, withheld + " " + AUTHORITIES, List.of());
    }

    private static String encode(
            Authentication user, String withheld, Collection<? extends GrantedAuthority> authorities) {
        String kind = user instanceof AnonymousAuthenticationToken
                ? ANONYMOUS
                : user instanceof RememberMeAuthenticationToken ? REMEMBERED : "full";
        return BaggageText.join(Stream.concat(
                Stream.of(
                        kind,
                        user.getPrincipal() instanceof UserDetails ? DETAILS : "name",
                        withheld,
                        Objects.requireNonNullElse(user.getName(), "")),
                authorities.stream().map(GrantedAuthority::getAuthority).filter(Objects::nonNull)));
    }

    @Override
    public void intercept(IncomingRequest request) throws Exception {
        String text = request.baggage().get(KEY);
        if (text == null) {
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
        String name = texts.get(3);
        List<GrantedAuthority> authorities = AuthorityUtils.createAuthorityList(texts.subList(4, texts.size()));
        Object principal = texts.get(1).equals(DETAILS) ? new User(name, "", authorities) : name;
        Authentication user = switch (texts.getFirst()) {
            case ANONYMOUS -> new AnonymousAuthenticationToken(KEY, principal, authorities);
            case REMEMBERED -> new RememberMeAuthenticationToken(KEY, principal, authorities);
            default -> UsernamePasswordAuthenticationToken.authenticated(principal, null, authorities);
        };
        return texts.get(2).isEmpty() ? user : without(List.of(texts.get(2).split(" ", -1)), user);
    }

    /** The proxy keeps the class, by which Spring Security tells anonymous and remembered users. */
    private static Authentication without(List<String> getters, Authentication user) {
        ProxyFactory proxy = new ProxyFactory(user);
        proxy.setProxyTargetClass(true);
        proxy.addInterface(Partial.class);
        proxy.addAdvice((MethodInterceptor) call -> {
            String getter = call.getMethod().getName();
            if (getters.contains(getter)) {
                throw new IllegalStateException(getter.equals(PRINCIPAL) ? NO_PRINCIPAL : NO_AUTHORITIES);
            }
            return call.proceed();
        });
        return (Authentication) proxy.getProxy(Partial.class.getClassLoader());
    }
}

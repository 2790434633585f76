package io.swell.spring.calls;

import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.replica.IncomingRequest;
import io.swell.replica.RequestInterceptor;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.i18n.SimpleTimeZoneAwareLocaleContext;
import org.springframework.context.i18n.TimeZoneAwareLocaleContext;

/** Gives a method the locale and time zone of its caller's {@link LocaleContextHolder}. */
final class LocalePropagation implements CallInterceptor, RequestInterceptor {

    private static final String LOCALE = "spring.locale";
    private static final String ZONE = "spring.zone";

    /** A locale comes from a header of the web request, and may have extensions of any length. */
    private static final int LONGEST_TAG = 128;

    @Override
    public void intercept(OutgoingCall call) {
        LocaleContext context = LocaleContextHolder.getLocaleContext();
        Locale locale = context == null ? null : context.getLocale();
        TimeZone zone = context instanceof TimeZoneAwareLocaleContext aware ? aware.getTimeZone() : null;
        set(call, LOCALE, locale == null ? null : tagOf(locale));
        set(call, ZONE, zone == null ? null : zone.getID());
    }

    private static String tagOf(Locale locale) {
        String tag = locale.toLanguageTag();
        return tag.length() <= LONGEST_TAG ? tag : tag.substring(0, Math.max(0, tag.lastIndexOf('-', LONGEST_TAG)));
    }

    private static void set(OutgoingCall call, String key, @Nullable String value) {
        if (value == null) {
            call.removeBaggage(key);
        } else {
            call.putBaggage(key, value);
        }
    }

    @Override
    public void intercept(IncomingRequest request) throws Exception {
        String tag = request.baggage().get(LOCALE);
        String zone = request.baggage().get(ZONE);
        if (tag == null && zone == null) {
            return;
        }
        LocaleContext callers = new SimpleTimeZoneAwareLocaleContext(
                tag == null ? null : Locale.forLanguageTag(tag), zone == null ? null : TimeZone.getTimeZone(zone));
        request.around(() -> {
            LocaleContext before = LocaleContextHolder.getLocaleContext();
            LocaleContextHolder.setLocaleContext(callers);
            return () -> LocaleContextHolder.setLocaleContext(before);
        });
    }
}

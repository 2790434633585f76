package io.swell.shared.codec.modules;

import io.swell.shared.codec.Conversion;
import io.swell.shared.codec.LibraryModule;
import io.swell.shared.codec.ValueRefusal;
import java.io.File;
import java.math.MathContext;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Sends the classes of the JDK that Jackson also has a form for. Several of those forms lose data, such as a calendar's time zone. */
@SuppressWarnings({"JavaUtilDate", "JdkObsolete", "deprecation"
}) // applications use them; some constructors have no successors
final class JdkModule implements LibraryModule {

    private record Zone(String id, int offset, boolean isSimple, boolean hasSummerTime) {
        static Zone of(TimeZone zone) {
            return new Zone(zone.getID(), zone.getRawOffset(), zone instanceof SimpleTimeZone, zone.useDaylightTime());
        }

        TimeZone restore() {
            TimeZone zone = isSimple ? new SimpleTimeZone(offset, id) : TimeZone.getTimeZone(id);
            zone.setID(id);
            zone.setRawOffset(offset);
            if (zone.useDaylightTime() != hasSummerTime) {
                throw ValueRefusal.of(TimeZone.class, "its id does not give its rules for summer time; " + USE_ZONE_ID);
            }
            return zone;
        }
    }

    private record Moment(
            String system,
            long millis,
            TimeZone zone,
            boolean isLenient,
            int firstDay,
            int daysInFirstWeek,
            @Nullable Date reform) {
        static Moment of(Calendar original) {
            Calendar it = (Calendar) original.clone(); // reading the time completes its fields
            return new Moment(
                    it.getCalendarType(),
                    it.getTimeInMillis(),
                    it.getTimeZone(),
                    it.isLenient(),
                    it.getFirstDayOfWeek(),
                    it.getMinimalDaysInFirstWeek(),
                    it instanceof GregorianCalendar gregorian ? gregorian.getGregorianChange() : null);
        }

        Calendar restore() {
            Calendar calendar = new Calendar.Builder()
                    .setCalendarType(system)
                    .setTimeZone(zone)
                    .setWeekDefinition(firstDay, daysInFirstWeek)
                    .build();
            if (reform != null && calendar instanceof GregorianCalendar gregorian) {
                gregorian.setGregorianChange(reform);
            }
            calendar.clear();
            calendar.setLenient(isLenient);
            calendar.setTimeInMillis(millis);
            return calendar;
        }
    }

    /** A tag has the script and the extensions, but cannot hold every language or variant. */
    private record Language(
            String language,
            String country,
            String variant,
            @Nullable String tag) {
        static Language of(Locale it) {
            String tag = it.toLanguageTag();
            return Locale.forLanguageTag(tag).equals(it)
                    ? new Language("", "", "", tag)
                    : new Language(it.getLanguage(), it.getCountry(), it.getVariant(), null);
        }

        Locale restore() {
            return tag == null ? new Locale(language, country, variant) : Locale.forLanguageTag(tag);
        }
    }

    /** Neither side asks a name server. */
    private record Host(@Nullable String name, byte[] address, int scope) {
        static Host of(InetAddress it) {
            String name = it.toString().substring(0, it.toString().lastIndexOf('/'));
            return new Host(
                    name.isEmpty() ? null : name,
                    it.getAddress(),
                    it instanceof Inet6Address six && six.getScopeId() > 0 ? six.getScopeId() : -1);
        }

        InetAddress restore() {
            try {
                return address.length == Integer.BYTES
                        ? InetAddress.getByAddress(name, address)
                        : Inet6Address.getByAddress(name, address, scope);
            } catch (UnknownHostException e) {
                throw ValueRefusal.because(e, "read");
            }
        }
    }

    private record Endpoint(String host, @Nullable InetAddress address, int port) {
        static Endpoint of(InetSocketAddress it) {
            return new Endpoint(it.getHostString(), it.getAddress(), it.getPort());
        }

        InetSocketAddress restore() {
            return address == null
                    ? InetSocketAddress.createUnresolved(host, port)
                    : new InetSocketAddress(address, port);
        }
    }

    private record Frame(
            String loader, String module, String version, String type, String method, String file, int line) {
        static Frame of(StackTraceElement it) {
            return new Frame(
                    it.getClassLoaderName(),
                    it.getModuleName(),
                    it.getModuleVersion(),
                    it.getClassName(),
                    it.getMethodName(),
                    it.getFileName(),
                    it.getLineNumber());
        }

        StackTraceElement restore() {
            return new StackTraceElement(loader, module, version, type, method, file, line);
        }
    }

    private static final String USE_ZONE_ID = "use a zone from TimeZone.getTimeZone, or a fixed offset";

    private static final List<Conversion> ALL = List.of(
            Conversion.of(TimeZone.class, Zone.class, Zone::of, Zone::restore).onlyIfEqual(USE_ZONE_ID),
            Conversion.of(Calendar.class, Moment.class, Moment::of, Moment::restore)
                    .onlyIfEqual("send a ZonedDateTime"),
            Conversion.of(Locale.class, Language.class, Language::of, Language::restore)
                    .onlyIfEqual("send its language tag"),
            Conversion.of(Path.class, String.class, Path::toString, Path::of)
                    .onlyIfEqual("send a URI for a path outside the default file system"),
            Conversion.of(File.class, String.class, File::getPath, File::new),
            Conversion.of(URL.class, String.class, URL::toExternalForm, JdkModule::url),
            Conversion.of(Charset.class, String.class, Charset::name, Charset::forName),
            Conversion.of(InetAddress.class, Host.class, Host::of, Host::restore),
            Conversion.of(InetSocketAddress.class, Endpoint.class, Endpoint::of, Endpoint::restore),
            Conversion.of(StackTraceElement.class, Frame.class, Frame::of, Frame::restore),
            Conversion.of(StringBuffer.class, String.class, StringBuffer::toString, StringBuffer::new),
            Conversion.of(MathContext.class, String.class, MathContext::toString, MathContext::new),
            Conversion.of(AtomicBoolean.class, Boolean.class, AtomicBoolean::get, AtomicBoolean::new),
            Conversion.of(AtomicInteger.class, Integer.class, AtomicInteger::get, AtomicInteger::new),
            Conversion.of(AtomicLong.class, Long.class, AtomicLong::get, AtomicLong::new));

    @Override
    public List<Conversion> conversions() {
        return ALL;
    }

    private static URL url(String text) {
        try {
            return new URL(text);
        } catch (MalformedURLException e) {
            throw ValueRefusal.because(e, "read");
        }
    }
}

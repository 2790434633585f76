package io.swell.testkit.values;

import akka.actor.Address;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import javax.xml.datatype.DatatypeFactory;
import javax.xml.datatype.XMLGregorianCalendar;
import javax.xml.namespace.QName;

/** A field of each type that Swell supports in Java. URL is tested apart, since its hash code asks a name server. */
@SuppressWarnings({"JavaUtilDate", "JdkObsolete", "deprecation"})
final class JavaValues {

    enum Size {
        SMALL,
        LARGE
    }

    record Place(String city, int floor) {}

    record Price(long cents, String city) {}

    private static final ZonedDateTime NIGHT = ZonedDateTime.parse("2026-07-01T00:30:00.5+05:30[Asia/Kolkata]");

    final Boolean yes = true;
    final Byte tiny = -7;
    final Short small = 200;
    final Character letter = 'x';
    final Integer number = 16_777_217;
    final Long large = Long.MIN_VALUE + 1;
    final Float single = 0.1f;
    final Double fraction = 0.1;
    final String text = "tea";
    final Size size = Size.LARGE;
    final BigInteger huge = BigInteger.TEN.pow(18);
    final BigDecimal exact = new BigDecimal("1.50");
    final MathContext context = MathContext.DECIMAL32;
    final byte[] bytes = {1, 2, 3, 4, 5, 6, 7, 8};
    final boolean[] flags = {true, false};
    final char[] letters = {'a', 'b'};
    final short[] shorts = {1, 2, 3, 4};
    final int[] ints = {5, -6};
    final long[] longs = {7, Long.MAX_VALUE};
    final float[] floats = {1, 2};
    final double[] doubles = {3};
    final String[] texts = {"b", "a", "b"};
    final Instant instant = NIGHT.toInstant();
    final Duration duration = Duration.ofMillis(1_500);
    final LocalDate day = NIGHT.toLocalDate();
    final LocalTime time = NIGHT.toLocalTime();
    final LocalDateTime local = NIGHT.toLocalDateTime();
    final ZonedDateTime zoned = NIGHT;
    final OffsetDateTime offset = NIGHT.toOffsetDateTime();
    final OffsetTime offsetTime = offset.toOffsetTime();
    final Year year = Year.from(NIGHT);
    final YearMonth month = YearMonth.from(NIGHT);
    final MonthDay birthday = MonthDay.from(NIGHT);
    final Period period = Period.of(1, 2, 3);
    final ZoneId zone = NIGHT.getZone();
    final ZoneOffset ahead = NIGHT.getOffset();
    final Date date = Date.from(instant);
    final java.sql.Date sqlDate = java.sql.Date.valueOf(day);
    final java.sql.Time sqlTime = java.sql.Time.valueOf(time);
    final java.sql.Timestamp timestamp = java.sql.Timestamp.from(instant);
    final GregorianCalendar iso = GregorianCalendar.from(NIGHT);
    final Calendar japanese = new Calendar.Builder()
            .setCalendarType("japanese")
            .setInstant(date)
            .setTimeZone(new SimpleTimeZone(-3_600_000, "unknown"))
            .build();
    final TimeZone timeZone = TimeZone.getTimeZone("Europe/Oslo");
    final XMLGregorianCalendar xmlDay =
            DatatypeFactory.newDefaultInstance().newXMLGregorianCalendar("2026-07-01+05:30");
    final javax.xml.datatype.Duration xmlDuration =
            DatatypeFactory.newDefaultInstance().newDuration("P1Y2M");
    final QName name = new QName("urn:shop", "order", "s");
    final UUID id = new UUID(1, 2);
    final URI uri = URI.create("urn:shop:1");
    final Path path = Path.of("../in/a.txt");
    final File file = new File("in/b.txt");
    final Charset charset = StandardCharsets.UTF_16LE;
    final Currency currency = Currency.getInstance("EUR");
    final Locale locale = Locale.forLanguageTag("sr-Latn-RS-u-nu-arab");
    final Locale illFormed = new Locale("en_US");
    final Pattern pattern = Pattern.compile("a+", Pattern.CASE_INSENSITIVE);
    final InetAddress host = InetAddress.getLoopbackAddress();
    final InetSocketAddress endpoint = new InetSocketAddress(host, 80);
    final InetSocketAddress unresolved = InetSocketAddress.createUnresolved("localhost", 80);
    final StackTraceElement frame = new StackTraceElement("loader", "module", "1", "Shop", "buy", null, 7);
    final StringBuilder builder = new StringBuilder("built");
    final StringBuffer buffer = new StringBuffer("buffered");
    final BitSet bits = BitSet.valueOf(bytes);
    final ByteBuffer byteBuffer = ByteBuffer.wrap(bytes).position(2);
    final AtomicBoolean atomicFlag = new AtomicBoolean(true);
    final AtomicInteger atomicInt = new AtomicInteger(3);
    final AtomicLong atomicLong = new AtomicLong(4);
    final AtomicReference<String> reference = new AtomicReference<>("held");
    final Place place = new Place("Oslo", 2);
    final Price price = new Price(5, "Oslo");
    final Optional<Place> maybe = Optional.of(place);
    final OptionalInt maybeInt = OptionalInt.of(1);
    final OptionalLong maybeLong = OptionalLong.of(2);
    final OptionalDouble maybeDouble = OptionalDouble.of(3);
    final Map.Entry<String, Long> entry = Map.entry("k", 1L);
    final List<String> list = new ArrayList<>(List.of("k", "v"));
    final List<Long> numbers = List.of(1L, 2L);
    final Set<String> set = new HashSet<>(list);
    final TreeSet<String> sorted = new TreeSet<>(list);
    final EnumSet<Size> sizes = EnumSet.of(Size.SMALL);
    final Queue<Integer> queue = new ArrayBlockingQueue<>(9, false, List.of(1));
    final Map<String, String> map = new HashMap<>(Map.of("k", "v"));
    final LinkedHashMap<Size, Place> places = new LinkedHashMap<>(Map.of(Size.SMALL, place));
    final JsonNode tree = JsonNodeFactory.instance.objectNode().put("city", "Oslo");
    final ByteString pieces = ByteString.fromString("te").concat(ByteString.fromString("a"));
    final Address address = new Address("akka", "shop", "127.0.0.1", 1);
}

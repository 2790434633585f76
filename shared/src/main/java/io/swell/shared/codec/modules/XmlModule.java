package io.swell.shared.codec.modules;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.shared.codec.Conversion;
import io.swell.shared.codec.LibraryModule;
import io.swell.shared.codec.ValueRefusal;
import java.util.List;
import java.util.Optional;
import javax.xml.datatype.DatatypeFactory;
import javax.xml.datatype.Duration;
import javax.xml.datatype.XMLGregorianCalendar;
import javax.xml.namespace.QName;
import org.w3c.dom.Document;

/** Sends the types that JAXB generates, and documents of the DOM. A runtime image may lack their module. */
final class XmlModule implements LibraryModule {

    private record Name(String namespace, String local, String prefix) {}

    /** Jackson's parser resolves no external entities. */
    private static final class Documents {
        private static final ObjectMapper MAPPER = new ObjectMapper();

        static String write(Document document) {
            if (document.getDoctype() != null) {
                throw ValueRefusal.of(Document.class, "its copy would lack the DOCTYPE; send its text");
            }
            return MAPPER.convertValue(document, String.class);
        }

        static Document read(String text) {
            return MAPPER.convertValue(text, Document.class);
        }
    }

    private static final List<Conversion> ALL = List.of(
            Conversion.of(
                    XMLGregorianCalendar.class,
                    String.class,
                    XMLGregorianCalendar::toXMLFormat,
                    it -> DatatypeFactory.newDefaultInstance().newXMLGregorianCalendar(it)),
            Conversion.of(
                    Duration.class,
                    String.class,
                    Duration::toString,
                    it -> DatatypeFactory.newDefaultInstance().newDuration(it)),
            Conversion.of(
                    QName.class,
                    Name.class,
                    it -> new Name(it.getNamespaceURI(), it.getLocalPart(), it.getPrefix()),
                    it -> new QName(it.namespace, it.local, it.prefix)),
            Conversion.of(Document.class, String.class, Documents::write, Documents::read));

    @Override
    public List<Conversion> conversions() {
        return ALL;
    }

    /** Also for the implementations of a library, such as Xerces. */
    @Override
    public Optional<Conversion> conversionOf(Class<?> type) {
        return ALL.stream().filter(it -> it.type().isAssignableFrom(type)).findFirst();
    }
}

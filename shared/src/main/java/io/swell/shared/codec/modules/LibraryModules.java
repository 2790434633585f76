package io.swell.shared.codec.modules;

import io.swell.shared.codec.KnownClasses;
import io.swell.shared.codec.LibraryModule;
import java.util.ArrayList;
import java.util.List;

/** Lists the modules for the libraries that this process has. */
public final class LibraryModules {

    private LibraryModules() {}

    /** Creates them for an application with this class loader. */
    public static List<LibraryModule> present(ClassLoader loader) {
        List<LibraryModule> all = new ArrayList<>(List.of(
                new JdkModule(),
                new ScalaModule(),
                new ScalaEnumerations(loader),
                new ScalaCollections(),
                new KotlinModule(),
                new LombokModule()));
        if (KnownClasses.isPresent("javax.xml.namespace.QName")) {
            all.add(new XmlModule());
        }
        if (KnownClasses.isPresent("org.apache.avro.Schema")) {
            all.add(new AvroModule());
        }
        return List.copyOf(all);
    }
}

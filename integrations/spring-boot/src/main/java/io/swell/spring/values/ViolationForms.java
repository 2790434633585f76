package io.swell.spring.values;

import io.swell.value.ValueModule;
import io.swell.value.ValueTypes;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.ValidationException;
import jakarta.validation.metadata.ConstraintDescriptor;
import java.util.Iterator;
import java.util.List;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Sends the violations of Bean Validation with their message, path and rejected value. The beans that were validated stay behind.
 *
 * @param known the classes that a violation may name as its root
 */
record ViolationForms(List<Class<?>> known) implements ValueModule {

    private record ViolationForm(
            String message,
            @Nullable String template,
            String root,
            SentPath path,
            @Nullable Object invalidValue) {}

    private record SentPath(String text, List<SentNode> nodes) implements Path {
        @Override
        public Iterator<Node> iterator() {
            return List.<Node>copyOf(nodes).iterator();
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private record SentNode(
            @Nullable String name,
            ElementKind kind,
            boolean inIterable,
            @Nullable Integer index,
            @Nullable Object key) implements Path.Node {
        @Override
        public @Nullable String getName() {
            return name;
        }

        @Override
        public boolean isInIterable() {
            return inIterable;
        }

        @Override
        public @Nullable Integer getIndex() {
            return index;
        }

        @Override
        public @Nullable Object getKey() {
            return key;
        }

        @Override
        public ElementKind getKind() {
            return kind;
        }

        @Override
        public <T extends Path.Node> T as(Class<T> type) {
            return type.cast(this);
        }

        @Override
        public String toString() {
            return name == null ? "" : name;
        }
    }

    /** No record, since two violations with the same text are still two. */
    private static final class ArrivedViolation implements ConstraintViolation<Object> {
        private final ViolationForm form;
        private final Class<?> root;

        ArrivedViolation(ViolationForm form, Class<?> root) {
            this.form = form;
            this.root = root;
        }

        @Override
        public String getMessage() {
            return form.message;
        }

        @Override
        public @Nullable String getMessageTemplate() {
            return form.template;
        }

        @Override
        public Path getPropertyPath() {
            return form.path;
        }

        @Override
        public @Nullable Object getInvalidValue() {
            return form.invalidValue;
        }

        @Override
        @SuppressWarnings("unchecked") // there is no root bean that could have another type
        public Class<Object> getRootBeanClass() {
            return (Class<Object>) root;
        }

        @Override
        public @Nullable Object getRootBean() {
            return null;
        }

        @Override
        public @Nullable Object getLeafBean() {
            return null;
        }

        @Override
        public Object @Nullable [] getExecutableParameters() {
            return null;
        }

        @Override
        public @Nullable Object getExecutableReturnValue() {
            return null;
        }

        @Override
        public ConstraintDescriptor<?> getConstraintDescriptor() {
            throw new UnsupportedOperationException("a violation from a deployment has no ConstraintDescriptor; use"
                    + " getMessageTemplate(), or validate at the caller");
        }

        @Override
        public <U> U unwrap(Class<U> type) {
            if (!type.isInstance(this)) {
                throw new ValidationException("a violation from a deployment is no " + type.getName());
            }
            return type.cast(this);
        }

        @Override
        public String toString() {
            return form.path + ": " + form.message;
        }
    }

    @Override
    public void register(ValueTypes types) {
        types.convert(ConstraintViolation.class, ViolationForm.class, ViolationForms::toForm, this::toViolation);
    }

    private static ViolationForm toForm(ConstraintViolation<?> violation) {
        Path path = violation.getPropertyPath();
        List<SentNode> nodes = StreamSupport.stream(path.spliterator(), false)
                .map(node -> new SentNode(
                        node.getName(),
                        node.getKind(),
                        node.isInIterable(),
                        node.getIndex(),
                        RejectedValues.simplify(node.getKey())))
                .toList();
        return new ViolationForm(
                violation.getMessage(),
                violation.getMessageTemplate(),
                ClassUtils.getUserClass(violation.getRootBeanClass()).getName(),
                new SentPath(path.toString(), nodes),
                RejectedValues.simplify(violation.getInvalidValue()));
    }

    private ConstraintViolation<?> toViolation(ViolationForm form) {
        return new ArrivedViolation(
                form,
                known.stream()
                        .filter(type -> type.getName().equals(form.root))
                        .findAny()
                        .orElse(Object.class));
    }
}

package io.swell.spring.values;

import io.swell.value.ValueModule;
import io.swell.value.ValueTypes;
import java.util.List;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;

/**
 * Sends Spring Data's pages, slices and sort orders. Only its own classes are converted: an application's {@code Pageable} may have
 * more in it, such as an offset, which a conversion of the interface would lose.
 */
final class PageForms implements ValueModule {

    private record OrderForm(String property, boolean descending, boolean ignoresCase, String nulls) {}

    private record SortForm(List<OrderForm> orders) {}

    private record PageRequestForm(int page, int size, Sort sort) {}

    private record UnpagedForm(Sort sort) {}

    private record PageForm<T>(List<T> content, Pageable pageable, long total) {}

    private record SliceForm<T>(List<T> content, Pageable pageable, boolean hasNext) {}

    @Override
    @SuppressWarnings({"unchecked", "rawtypes"}) // Swell passes the type arguments on to the forms
    public void register(ValueTypes types) {
        Class<Pageable> unpaged = (Class<Pageable>) Pageable.unpaged().getClass();
        types.convert(Sort.Order.class, OrderForm.class, PageForms::toForm, PageForms::toOrder)
                .convert(
                        Sort.class,
                        SortForm.class,
                        sort -> new SortForm(
                                sort.stream().map(PageForms::toPlainForm).toList()),
                        form -> Sort.by(
                                form.orders.stream().map(PageForms::toOrder).toList()))
                .convert(
                        PageRequest.class,
                        PageRequestForm.class,
                        it -> new PageRequestForm(it.getPageNumber(), it.getPageSize(), it.getSort()),
                        form -> PageRequest.of(form.page, form.size, form.sort))
                .convert(
                        unpaged,
                        UnpagedForm.class,
                        it -> new UnpagedForm(it.getSort()),
                        form -> Pageable.unpaged(form.sort))
                .convert(
                        PageImpl.class,
                        PageForm.class,
                        it -> new PageForm(it.stream().toList(), it.getPageable(), it.getTotalElements()),
                        form -> new PageImpl(form.content, form.pageable, form.total))
                .convert(
                        SliceImpl.class,
                        SliceForm.class,
                        it -> new SliceForm(it.stream().toList(), it.getPageable(), it.hasNext()),
                        form -> new SliceImpl(form.content, form.pageable, form.hasNext))
                .accept(PageRequest.class, unpaged, PageImpl.class, SliceImpl.class);
    }

    /** A subclass, such as that of {@code JpaSort.unsafe}, would arrive without what it adds. */
    private static OrderForm toPlainForm(Sort.Order order) {
        if (order.getClass() != Sort.Order.class) {
            throw new IllegalArgumentException("the sort order by " + order.getProperty() + " is a "
                    + order.getClass().getName() + ", which cannot be sent; create it at the replica");
        }
        return toForm(order);
    }

    private static OrderForm toForm(Sort.Order order) {
        return new OrderForm(
                order.getProperty(),
                order.isDescending(),
                order.isIgnoreCase(),
                order.getNullHandling().name());
    }

    private static Sort.Order toOrder(OrderForm form) {
        return new Sort.Order(
                form.descending ? Sort.Direction.DESC : Sort.Direction.ASC,
                form.property,
                form.ignoresCase,
                Sort.NullHandling.valueOf(form.nulls));
    }
}

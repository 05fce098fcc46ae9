package library.catalog.service;

import library.catalog.Book;
import library.catalog.NewBook;

import org.jspecify.annotations.Nullable;
import org.mapstruct.BeanMapping;
import org.mapstruct.Mapper;
import org.mapstruct.Mapping;
import org.mapstruct.ReportingPolicy;
import org.mapstruct.factory.Mappers;

import java.util.Optional;

/** Maps between API types and stored records. MapStruct generates the implementation. */
@Mapper
interface BookMapper {
    BookMapper MAPPER = Mappers.getMapper(BookMapper.class);

    Book shown(StoredBook book);

    // MapStruct would take Lombok's methods `with...` for properties that are not mapped.
    @BeanMapping(unmappedTargetPolicy = ReportingPolicy.IGNORE)
    @Mapping(target = "id", constant = "0L")
    @Mapping(target = "onLoan", constant = "0")
    @Mapping(target = "hasCover", constant = "false")
    @Mapping(target = "remark", ignore = true)
    StoredBook stored(NewBook book);

    default Optional<String> present(@Nullable String text) {
        return Optional.ofNullable(text);
    }
}

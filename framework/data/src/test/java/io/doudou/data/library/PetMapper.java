package io.doudou.data.library;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Select;

/** A mapper of MyBatis. */
interface PetMapper {
    @Insert("insert into pet values (#{id})")
    void add(long id);

    @Select("select count(*) from pet")
    int count();
}

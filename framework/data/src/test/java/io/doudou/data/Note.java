package io.doudou.data;

import io.doudou.service.Buildable;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The first record of the manual. */
@Shared
@Table
@Buildable
public record Note(@Id @GeneratedValue long id, String text, int stars) {}

package post.stock.service;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Table(name = "shelf")
public record ShelfRow(@Id @GeneratedValue long id, long parcel) {}

package post.desk.service;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Table(name = "parcel")
public record ParcelRow(@Id @GeneratedValue long id, String sign) {}

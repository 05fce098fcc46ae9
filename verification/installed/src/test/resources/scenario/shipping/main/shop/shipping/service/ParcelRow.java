package shop.shipping.service;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Table(name = "t_parcel")
public record ParcelRow(@Id long orderId, String content) {}
